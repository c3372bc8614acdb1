add_test(NAME privacy_markers COMMAND ${Python3_EXECUTABLE} -B test_markers.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_markers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(50 privacy_markers)
yizhan_long_tests(privacy_markers)

yizhan_test(test_privacy_at_0_6 SOURCES test_privacy_at_0_6.c LINKS store_fixture)

add_test(NAME privacy_phone_readers COMMAND ${Python3_EXECUTABLE} -B test_phone_readers.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_phone_readers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(10 privacy_phone_readers)
yizhan_long_tests(privacy_phone_readers)
