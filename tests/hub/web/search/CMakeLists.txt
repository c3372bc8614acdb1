yizhan_test(test_counter_search SOURCES test_search.c LINKS web_browser store_fixture hub)

add_test(NAME counter_search
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_search.py)
set_tests_properties(counter_search PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
add_test(NAME counter_search_notes
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_notes.py)
set_tests_properties(counter_search_notes PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_search counter_search_notes)
yizhan_test_seconds(20 counter_search)

# This is an extra test, because test_counter_search and counter_search_notes already cover the
# search in CI.
yizhan_extra_tests(counter_search)
