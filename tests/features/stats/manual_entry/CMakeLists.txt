yizhan_test(test_supplement SOURCES test_supplement.c LINKS store_fixture)

add_executable(import_tables import_tables.c)
target_include_directories(import_tables PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(import_tables PRIVATE flags service)

add_test(NAME supplement_tables
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_tables.py)
set_tests_properties(supplement_tables PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(supplement_tables)
yizhan_long_programs(import_tables)

add_test(NAME report_round_trip
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_round_trip.py)
set_tests_properties(report_round_trip PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(report_round_trip)
