set(empty_database ${CMAKE_CURRENT_BINARY_DIR}/empty.db)
add_executable(make_empty_database make_empty_database.c)
target_link_libraries(make_empty_database PRIVATE flags core)
add_custom_command(OUTPUT ${empty_database}
  COMMAND ${CMAKE_COMMAND} -E rm -f ${empty_database} ${empty_database}-wal
  COMMAND make_empty_database ${empty_database}
  DEPENDS make_empty_database core
  VERBATIM)
add_custom_target(empty_database DEPENDS ${empty_database})

add_library(old_release STATIC old_release.c)
target_include_directories(old_release PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(old_release PRIVATE flags PUBLIC service)

# A hub and its kiosks in one process, with a clock that the test sets.
add_library(store_fixture STATIC bystanders.c fixture.c hire.c link.c steps.c world.c)
target_include_directories(store_fixture PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(store_fixture PRIVATE flags old_release PUBLIC service)
add_dependencies(store_fixture empty_database)
target_compile_definitions(store_fixture PRIVATE
  YIZHAN_EMPTY_DATABASE="${empty_database}"
  YIZHAN_NEW_DATABASE="${CMAKE_CURRENT_SOURCE_DIR}/new_database.sh"
  YIZHAN_PROGRAMS="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

# This library sets the clocks of a real program. It is preloaded, so it must not bring a sanitizer
# of its own.
add_library(soak-clocks MODULE clocks.c)
target_compile_options(soak-clocks PRIVATE -Wall -Wextra -O2)
set_target_properties(soak-clocks PROPERTIES PREFIX ""
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
