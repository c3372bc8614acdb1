# These tests run the real programs with real input events.
function(add_e2e_command name file)
  add_test(NAME e2e_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${file}.py ${ARGN}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(e2e_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endfunction()

# One scenario for each kind of user runs with the sanitized programs.
add_e2e_command(journey_resident booking BookingTest.test_one_booking)
add_e2e_command(journey_rider riders RidersTest.test_first_and_second_visit)
add_e2e_command(journey_staff staff StaffTest.test_with_a_network)
yizhan_test_seconds(20 e2e_journey_resident e2e_journey_rider e2e_journey_staff)
yizhan_long_tests(e2e_journey_rider e2e_journey_staff)

# yizhan_e2e_test(NAME): a long test that runs all of test_NAME.py. NAME may end in _long.
function(yizhan_e2e_test name)
  string(REGEX REPLACE "_long$" "" file ${name})
  add_e2e_command(${name} ${file})
  set_tests_properties(e2e_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(e2e_${name})
  yizhan_test_seconds(30 e2e_${name})
endfunction()

yizhan_e2e_test(parts)
yizhan_e2e_test(programs)
yizhan_e2e_test(export)
yizhan_e2e_test(saved)
yizhan_e2e_test(home)
yizhan_e2e_test(monitor)
yizhan_e2e_test(desktop)
yizhan_e2e_test(booking)
yizhan_e2e_test(rebook)
yizhan_e2e_test(devices)
yizhan_e2e_test(machine)
yizhan_e2e_test(remote_help)
yizhan_e2e_test(network)
yizhan_e2e_test(update_download)
yizhan_e2e_test(request)
yizhan_e2e_test(riders)
yizhan_e2e_test(card)
yizhan_e2e_test(reststop)
yizhan_e2e_test(staff)
yizhan_e2e_test(desk)
yizhan_e2e_test(session_off)
yizhan_e2e_test(studio)
yizhan_e2e_test(publish)
yizhan_e2e_test(offers)
yizhan_e2e_test(orders)
yizhan_e2e_test(day)
yizhan_e2e_test(lending)
yizhan_e2e_test(two_stations)
yizhan_e2e_test(link)
yizhan_e2e_test(tls)
yizhan_e2e_test(route)
yizhan_e2e_test(vitals)
yizhan_e2e_test(recovery)
yizhan_e2e_test(damage)
yizhan_e2e_test(former_staff)
yizhan_e2e_test(full_disk)
set_tests_properties(e2e_full_disk PROPERTIES
  SKIP_REGULAR_EXPRESSION "allows no mount namespaces")
yizhan_e2e_test(boxes_long)
set_tests_properties(e2e_boxes_long PROPERTIES
  SKIP_REGULAR_EXPRESSION "allows no network namespaces")
yizhan_e2e_test(lost_hub)
set_tests_properties(e2e_lost_hub PROPERTIES
  SKIP_REGULAR_EXPRESSION "allows no network namespaces")
yizhan_sample(e2e_lost_hub the_hub_comes_back_from_its_kiosks)
yizhan_e2e_test(elder)
yizhan_e2e_test(afternoon_bookings)
yizhan_e2e_test(afternoon_requests)
yizhan_e2e_test(check_in)
yizhan_e2e_test(writing)
yizhan_e2e_test(call)
yizhan_e2e_test(alarm)
yizhan_e2e_test(resident_texts)
yizhan_e2e_test(keyboard)
yizhan_e2e_test(monkey)
yizhan_e2e_test(speech)
yizhan_e2e_test(recordings)
yizhan_e2e_test(voice)
yizhan_e2e_test(note)
yizhan_e2e_test(search)
yizhan_e2e_test(missed_words)
yizhan_e2e_test(use)
yizhan_e2e_test(plan)
yizhan_e2e_test(look)

yizhan_test_seconds(80 e2e_afternoon_bookings e2e_booking e2e_boxes_long e2e_link
  e2e_recordings e2e_reststop)

add_e2e_command(line line LineTest.test_a_note_holds_up_nothing LineTest.test_a_new_plan_holds_up_nothing)
add_e2e_command(line_long line LineTest.test_a_new_terminal_gets_its_content WorstLineTest)
yizhan_extra_tests(e2e_line e2e_line_long)
yizhan_test_seconds(300 e2e_line_long)
yizhan_test_seconds(80 e2e_line e2e_day e2e_desk e2e_programs e2e_route e2e_staff)

# These tests reach code for devices, the network or bad input, so they always use the sanitized
# programs.
foreach(name devices home link monkey note programs remote_help speech update_download
    voice)
  set_tests_properties(e2e_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
endforeach()

# e2e_monkey is labelled `extra`, which leaves it out of the usual long run, because the test
# `monkey` already gives random input in CI.
yizhan_extra_tests(e2e_monkey)

# These tests are labelled `extra`, which leaves them out of the usual long run, because the
# features' own tests, the screens' scripts and test_line cover the same subjects in CI.
yizhan_extra_tests(e2e_afternoon_requests e2e_boxes_long e2e_check_in e2e_day e2e_missed_words
  e2e_offers e2e_plan e2e_rebook e2e_riders e2e_search e2e_session_off e2e_two_stations
  e2e_desk e2e_reststop)

yizhan_sample(e2e_afternoon_bookings a_room_and_a_lost_slip)
yizhan_sample(e2e_call the_desk_answers)
yizhan_sample(e2e_link tokens a_portal_is_no_hub)
yizhan_sample(e2e_machine a_technician_looks_round)
yizhan_sample(e2e_note said_and_sealed)
yizhan_sample(e2e_orders each_of_them in_confidence power_fails_while_it_prints)
yizhan_sample(e2e_programs help_and_version bad_options keys_stay_private backup_and_journal
  a_newer_database_and_no_database broken_content_never_replaces_good)
yizhan_sample(e2e_recordings it_reaches_a_terminal_without_files what_an_earlier_release_loaded)
yizhan_sample(e2e_request filed_done_rated nothing_personal_in_clear an_ended_visit_leaves_nothing)
yizhan_sample(e2e_route a_scan_is_all_it_takes a_hub_that_moves)
yizhan_sample(e2e_speech the_screen_is_read_and_stops an_alarm_rings_on_after_a_power_cut
  say_writes_what_the_kiosk_says espeak_stands_in_for_the_recordings)
yizhan_sample(e2e_staff without_a_network)
yizhan_sample(e2e_writing a_text_and_a_name)
yizhan_sample(e2e_booking the_last_place two_take_the_last_place a_hub_killed_and_back a_kiosk_killed_at_once)
yizhan_sample(e2e_home alone killed_and_started_again)
yizhan_sample(e2e_publish what_changes_is_told dates back_from_a_load)
yizhan_sample(e2e_recovery the_code_is_shown_once no_backup_takes_a_good_ones_place another_machine
  nothing_is_half_restored a_used_token_stays_used)
yizhan_sample(e2e_tls a_booking nothing_older_than_tls_1_3 strangers_are_told_nothing a_proxy_of_yesterday)
yizhan_sample(e2e_update_download download)
