foreach(part Sample All)
  string(TOLOWER stations_walk_${part} name)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_walks.py ${part}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
endforeach()
yizhan_long_tests(stations_walk_sample)
yizhan_extra_tests(stations_walk_all)
yizhan_test_seconds(15 stations_walk_sample)
yizhan_test_seconds(100 stations_walk_all)

add_test(NAME stations_report
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_report.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(stations_report PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(25 stations_report)
yizhan_long_tests(stations_report)
yizhan_sample(stations_report rest_stop a_director_reads_one_report_of_three_stations)

add_test(NAME counter_setup_kinds
  COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/tests/hub/web/test_setup.py Centre Point
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/tests/hub/web)
set_tests_properties(counter_setup_kinds PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_extra_tests(counter_setup_kinds)
yizhan_test_seconds(60 counter_setup_kinds)

foreach(part RestStop Growing Returning Others OpenWork InBrowser)
  string(TOLOWER stations_programmes_${part} name)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_programmes.py ${part}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_test_seconds(20 ${name})
endforeach()
yizhan_long_tests(stations_programmes_openwork stations_programmes_returning)
yizhan_extra_tests(stations_programmes_growing stations_programmes_inbrowser
  stations_programmes_others stations_programmes_reststop)

add_test(NAME stations_first_visit
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_first_visit.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(stations_first_visit PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(stations_first_visit)
yizhan_test_seconds(120 stations_first_visit)
yizhan_sample(stations_first_visit centre_wide)

add_test(NAME stations_first_week
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_first_week.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(stations_first_week PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(stations_first_week)
yizhan_test_seconds(30 stations_first_week)

foreach(name attendance card claims clerks_week cries desk_day elsewhere english essentials event_list events january menus nearby new_form news notices one_answer
    one_form phones own_details own_words public_board searches second_station true_words two_stations unconfirmed)
  add_test(NAME stations_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(stations_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(stations_${name})
  yizhan_test_seconds(10 stations_${name})
endforeach()

foreach(part Orders Colleagues Desk)
  string(TOLOWER stations_requests_${part} name)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_work_orders.py ${part}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(${name})
  yizhan_test_seconds(25 ${name})
endforeach()

add_test(NAME stations_merged_orders
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_merged_orders.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(stations_merged_orders PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(stations_merged_orders)
yizhan_test_seconds(15 stations_merged_orders)

yizhan_test_seconds(40 stations_own_words)
yizhan_test_seconds(30 stations_clerks_week)
yizhan_test_seconds(25 stations_claims)
yizhan_test_seconds(30 stations_second_station)
yizhan_sample(stations_second_station a_centre her_answers_and_ticks_count every_kind_of_content
  other_stations_are_offered_only_what_they_can_get each_place_is_shown_with_its_errands
  the_log_grows_with_the_stations)
yizhan_sample(stations_claims the_centre the_rest_stop)
yizhan_sample(stations_two_stations the_newer_station_has_the_first_id)
yizhan_sample(stations_first_week the_point_says_when_staff_are_there
  today_lists_a_confidential_session_by_its_real_name the_rest_stop)

# These builds of the hub and the kiosk link longer_facts.c, whose table of an event's displayed
# facts has one more row and replaces the library's.
foreach(program hub kiosk)
  add_executable(longer-facts-${program} longer_facts.c ${PROJECT_SOURCE_DIR}/src/${program}/main.c)
  target_link_libraries(longer-facts-${program} PRIVATE flags ${program})
endforeach()
add_test(NAME stations_fact_table
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_fact_table.py
    $<TARGET_FILE:longer-facts-hub> $<TARGET_FILE:longer-facts-kiosk>
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(stations_fact_table PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(stations_fact_table)
yizhan_sample(stations_cries at_ten_at_night the_answer_to_an_events_question)
yizhan_test_seconds(40 stations_cries)
