# These tests compare the manual with the programs that it describes.
add_test(NAME manual_editors
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_editors.py)
set_tests_properties(manual_editors PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")

add_test(NAME manual_commands
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_commands.py)
set_tests_properties(manual_commands PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

add_test(NAME manual_reference
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_reference.py)
set_tests_properties(manual_reference PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

yizhan_long_tests(manual_editors manual_commands manual_reference)
yizhan_test_seconds(30 manual_editors)
