yizhan_test(test_moment SOURCES test_moment.c LINKS store_fixture)

add_test(NAME moment_fields COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_fields.py)
set_tests_properties(moment_fields PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(moment_fields)
yizhan_test_seconds(40 moment_fields)
