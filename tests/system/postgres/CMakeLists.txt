# Each of these long tests starts a PostgreSQL server of its own.
set(tests ${PROJECT_SOURCE_DIR}/tests)
set(python ${Python3_EXECUTABLE} -B)
set(with_server ${python} ${tests}/support/postgres_server.py)

function(add_postgres_test name seconds)
  add_test(NAME postgres_${name} COMMAND ${ARGN} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  set_tests_properties(postgres_${name} PROPERTIES ENVIRONMENT
    "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(postgres_${name})
  yizhan_test_seconds(${seconds} postgres_${name})
endfunction()

foreach(name prepare_statements test_engines test_result_cache test_step_costs)
  add_executable(${name} ${name}.c)
  target_link_libraries(${name} PRIVATE flags store_fixture)
endforeach()
add_executable(test_equal_histories test_equal_histories.c)
target_link_libraries(test_equal_histories PRIVATE flags sim_planted sim_world store_fixture)
add_executable(test_cached_pages test_cached_pages.c)
target_link_libraries(test_cached_pages PRIVATE flags web_browser life hub)

add_postgres_test(engines 5 ${with_server} $<TARGET_FILE:test_engines>)
add_postgres_test(statements 30 ${CMAKE_COMMAND} -E env YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
  ${with_server} ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_statements.py)
add_postgres_test(result_cache 5 ${with_server} $<TARGET_FILE:test_result_cache>)
add_postgres_test(cached_pages 15 ${with_server} ${YIZHAN_JOURNEYS}/test_cached_pages)
add_postgres_test(step_costs 5 ${with_server} $<TARGET_FILE:test_step_costs>)
add_postgres_test(frame 10 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_frame.py)
add_postgres_test(histories 40 ${with_server} ${YIZHAN_JOURNEYS}/test_equal_histories 20 12)
add_postgres_test(histories_more 40 ${with_server} ${YIZHAN_JOURNEYS}/test_equal_histories 20 31)
yizhan_extra_tests(postgres_histories_more)
add_postgres_test(operating 60 ${with_server} ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_operating.py)
add_postgres_test(restore 40 ${with_server} ${python} ${tests}/ctl/test_restore.py BothEngines Postgres)
add_postgres_test(download 40 ${with_server} ${python} ${tests}/ctl/test_download.py)
add_postgres_test(failover 120 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_failover.py)
add_postgres_test(standbys 30 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_standbys.py)

foreach(name patroni pgbouncer versions)
  add_postgres_test(${name} 60 ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
  yizhan_extra_tests(postgres_${name})
endforeach()

add_postgres_test(page_costs 30 ${CMAKE_COMMAND} -E env YIZHAN_BIN=${YIZHAN_OPTIMISED}
  ${python} ${CMAKE_CURRENT_SOURCE_DIR}/test_page_costs.py)

# These tests are a part of what `./yizhan test --postgres --all` runs.
foreach(name test_feed test_calls test_api_writes test_counter_search)
  add_postgres_test(${name} 20 ${with_server} ${YIZHAN_JOURNEYS}/${name})
endforeach()
add_postgres_test(counter_intake 40 ${with_server} ${python} ${tests}/hub/web/test_intake.py)
add_postgres_test(new_station 10 ${with_server} ${python} ${tests}/system/stations/test_first_week.py
  FirstWeek.test_new_hours_name_the_requests_that_they_strand)
yizhan_long_programs(prepare_statements test_engines test_result_cache test_equal_histories
  test_cached_pages test_step_costs)

# These tests are labelled `extra`, which leaves them out of the usual long run: CI already tests
# restores and the staff's entry of requests on SQLite, and standbys in the failover test.
yizhan_extra_tests(postgres_restore postgres_counter_intake postgres_standbys)

yizhan_sample(postgres_operating a_kiosk_follows_a_move_a_restore_and_the_way_back
  the_reports_are_the_same_and_their_role_sees_nothing_else format_20_is_upgraded no_program_links_libpq)
yizhan_sample(postgres_failover three_failures)

# This test is labelled `extra`, which leaves it out of the usual long run: in CI,
# postgres_histories and postgres_operating already sync kiosks from PostgreSQL.
yizhan_extra_tests(postgres_test_feed)
