yizhan_test(test_map SOURCES test_map.c LINKS store_fixture)

# This test uses real mouse clicks and touch events.
add_test(NAME counter_map COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_clicks.py
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/tests/hub/web)
set_tests_properties(counter_map PROPERTIES ENVIRONMENT
  "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_map)
yizhan_test_seconds(20 counter_map)

# In CI, test_map covers the map without a browser, so this test is marked as an extra one.
yizhan_extra_tests(counter_map)

yizhan_long_tests(test_map)
