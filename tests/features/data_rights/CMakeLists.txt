yizhan_test(test_rights_records SOURCES test_records.c LINKS rights_story)
yizhan_test(test_rights_restore SOURCES test_restore.c LINKS store_fixture)

add_test(NAME rights_pages COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_pages.py)
set_tests_properties(rights_pages PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(rights_pages)
yizhan_test_seconds(30 rights_pages)

add_test(NAME rights_devices
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_devices.py)
set_tests_properties(rights_devices PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(rights_devices)
yizhan_test_seconds(15 rights_devices)
yizhan_long_tests(test_rights_records)
