add_executable(import_registers import_registers.c)
target_include_directories(import_registers PRIVATE ${PROJECT_SOURCE_DIR}/src)
target_link_libraries(import_registers PRIVATE flags service)

add_test(NAME people_registers
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_registers.py)
set_tests_properties(people_registers PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_programs(import_registers)
yizhan_long_tests(people_registers)

# These tests need Debian's own Python, which has Debian's openpyxl and xlwt.
foreach(name xls libreoffice)
  add_test(NAME people_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
  set_tests_properties(people_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
yizhan_long_tests(people_xls)
yizhan_extra_tests(people_libreoffice)
