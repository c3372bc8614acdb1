# What earlier releases left behind, used by today's programs. Each NAME.tar.xz is one release.
set(kept ${CMAKE_CURRENT_BINARY_DIR}/6ec1134)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS 6ec1134.tar.xz)
file(ARCHIVE_EXTRACT INPUT ${CMAKE_CURRENT_SOURCE_DIR}/6ec1134.tar.xz
  DESTINATION ${CMAKE_CURRENT_BINARY_DIR})

yizhan_test(test_upgrade SOURCES test_upgrade.c LINKS store_fixture)
target_compile_definitions(test_upgrade PRIVATE _GNU_SOURCE KEPT="${kept}")

add_test(NAME kept_programs
  COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_programs.py ${kept})
set_tests_properties(kept_programs PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
