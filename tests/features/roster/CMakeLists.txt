yizhan_test(test_roster SOURCES test_roster.c LINKS store_fixture)
yizhan_test(test_named_texts SOURCES test_named_texts.c LINKS store_fixture)

add_test(NAME roster_undo_place COMMAND ${Python3_EXECUTABLE} -B test_undo_place.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(roster_undo_place PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_extra_tests(roster_undo_place)
