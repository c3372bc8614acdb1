yizhan_test(test_register_merge SOURCES test_merge.c LINKS store_fixture)

add_test(NAME register_pages COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_pages.py)
set_tests_properties(register_pages PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(register_pages)
yizhan_test_seconds(30 register_pages)

add_test(NAME register_round_trip
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_round_trip.py)
set_tests_properties(register_round_trip PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(register_round_trip)
