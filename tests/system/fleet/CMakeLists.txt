# It installs what ./yizhan package has made, and measures times: so nothing runs beside it.
add_test(NAME fleet
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_fleet.py
    ${PROJECT_SOURCE_DIR}/build/packages
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(fleet PROPERTIES LABELS long RUN_SERIAL ON)

add_test(NAME installed
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_installed.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(installed PROPERTIES COST 30
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY};PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/system/e2e")
