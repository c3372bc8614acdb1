# A hub and its kiosks in one process, with a clock that the test sets.
add_library(store_fixture STATIC fixture.c hire.c link.c steps.c world.c)
target_include_directories(store_fixture PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(store_fixture PRIVATE flags PUBLIC service)
target_compile_definitions(store_fixture PRIVATE
  YIZHAN_NEW_DATABASE="${CMAKE_CURRENT_SOURCE_DIR}/new_database.sh"
  YIZHAN_PROGRAMS="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

# Sets the clocks of a real program. It is preloaded, so it must not bring a sanitizer of its own.
add_library(soak-clocks MODULE clocks.c)
target_compile_options(soak-clocks PRIVATE -Wall -Wextra -Werror -O2)
set_target_properties(soak-clocks PROPERTIES PREFIX ""
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
