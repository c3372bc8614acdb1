# Makes the demo's hub database with its sample history. It is never installed.
add_executable(yizhan-demo-history main.c history.c act.c chance.c handout.c activities.c care.c
  community.c drill.c jobs.c orders.c record_photos.c requests.c request_cases.c request_form.c
  residents.c riders.c roster.c walls.c)
target_link_libraries(yizhan-demo-history PRIVATE flags life_engine)

foreach(name IN ITEMS content program every_month five_dates well_run)
  add_test(NAME demo_history_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(demo_history_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()
set_tests_properties(demo_history_program PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(demo_history_content demo_history_program)
yizhan_long_programs(yizhan-demo-history)
# These repeat at other dates what demo_history_program does.
set_tests_properties(demo_history_every_month demo_history_five_dates demo_history_well_run
  PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(40 demo_history_every_month demo_history_five_dates demo_history_well_run)
yizhan_extra_tests(demo_history_every_month demo_history_five_dates demo_history_well_run)
