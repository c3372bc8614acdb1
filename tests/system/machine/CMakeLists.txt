add_test(NAME image_settings
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_image_settings.py)

# This test uses the optimised hub in build/release, from which ./yizhan has made the packages.
add_test(NAME machine
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_machine.py
    ${PROJECT_SOURCE_DIR}/build/packages)
set_tests_properties(machine PROPERTIES
  ENVIRONMENT YIZHAN_BIN=${PROJECT_SOURCE_DIR}/build/release/bin TIMEOUT 10800)
yizhan_root_tests(machine)
yizhan_test_seconds(1500 machine)
