# Measurements (./yizhan bench); times are no promises, so the tests here assert none.
set(storm crowd.c speaker.c storm.c storm_terminals.c tls_line.c)
set(storm_links hub PkgConfig::GNUTLS PkgConfig::ZLIB Threads::Threads)
add_executable(yizhan-bench
  badge.c bench.c beside.c entry.c figures.c figures_screen.c growth.c hub.c kiosk_side.c load.c main.c screen.c statements.c traffic.c
  flood.c office.c pacer.c postgres.c server.c street.c world.c storm_table.c ${storm}
  ${PROJECT_SOURCE_DIR}/tests/hub/client.c ${PROJECT_SOURCE_DIR}/tests/hub/process.c
  ${PROJECT_SOURCE_DIR}/tests/lib/ime/trial.c)
target_include_directories(yizhan-bench PRIVATE
  ${PROJECT_SOURCE_DIR}/tests ${PROJECT_SOURCE_DIR}/tests/hub)
target_compile_definitions(yizhan-bench PRIVATE
  BENCH_BUILD="${CMAKE_BINARY_DIR}"
  BENCH_CONTENT="${PROJECT_SOURCE_DIR}/kiosk-config"
  BENCH_FACES="${PROJECT_SOURCE_DIR}/fonts/faces"
  BENCH_PROGRAMS="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
  BENCH_STROKES="${PROJECT_SOURCE_DIR}/tests/lib/ime/data"
  BENCH_BESIDE="${CMAKE_CURRENT_SOURCE_DIR}/beside.py"
  BENCH_FLOOD="${CMAKE_CURRENT_SOURCE_DIR}/flood.py"
  BENCH_OFFICE="${CMAKE_CURRENT_SOURCE_DIR}/office.py"
  BENCH_POSTGRES="${CMAKE_CURRENT_SOURCE_DIR}/postgres.py"
  BENCH_PYTHON="${Python3_EXECUTABLE}"
  BENCH_SCRIPT="${CMAKE_CURRENT_SOURCE_DIR}/screen.py"
  BENCH_HUB="$<TARGET_FILE:yizhan-hub>")
# In `office`, the neighbours' digest of the tenfold station is one row of 400 kB.
target_compile_definitions(yizhan-bench PRIVATE CLIENT_BODY_KB=1024)
target_link_libraries(yizhan-bench PRIVATE flags life writers kiosk ${storm_links})
add_dependencies(yizhan-bench yizhan-hub yizhan-kiosk yizhanctl score_search score_crisis)

yizhan_test(test_storm
  SOURCES test_storm.c bench.c load.c world.c ${storm}
    ${PROJECT_SOURCE_DIR}/tests/hub/client.c ${PROJECT_SOURCE_DIR}/tests/hub/process.c
  LINKS service ${storm_links})
target_compile_definitions(test_storm PRIVATE
  BENCH_BUILD="${CMAKE_BINARY_DIR}"
  BENCH_CONTENT="${PROJECT_SOURCE_DIR}/kiosk-config"
  BENCH_HUB="$<TARGET_FILE:yizhan-hub>")
add_dependencies(test_storm yizhan-hub)
yizhan_long_tests(test_storm)

add_test(NAME instructions
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/instructions.py)
set_tests_properties(instructions PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}" SKIP_RETURN_CODE 77)
yizhan_long_tests(instructions)
yizhan_test_seconds(20 instructions)
yizhan_long_programs(yizhan-bench)
