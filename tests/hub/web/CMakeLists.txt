add_library(web_browser STATIC browser.c)
target_link_libraries(web_browser PRIVATE flags PUBLIC store_fixture hub)

add_executable(counter-visitor visitor.c ../kiosk.c ../client.c)
target_include_directories(counter-visitor PRIVATE ${PROJECT_SOURCE_DIR}/src
  ${PROJECT_SOURCE_DIR}/tests ${PROJECT_SOURCE_DIR}/tests/hub)
target_link_libraries(counter-visitor PRIVATE flags service)

yizhan_test(test_counter SOURCES test_counter.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_admin SOURCES test_admin.c LINKS web_browser store_fixture hub)
yizhan_test(test_remote_help SOURCES test_remote_help.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_jot SOURCES test_jot.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_limits SOURCES test_limits.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_logins SOURCES test_logins.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_pulses SOURCES test_pulses.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_phone SOURCES test_phone.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_programmes SOURCES test_programmes.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_requests SOURCES test_requests.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_setup SOURCES test_setup.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_stead SOURCES test_stead.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_studio SOURCES test_studio.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_twins SOURCES test_twin_pages.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_warden SOURCES test_warden.c LINKS web_browser store_fixture hub)

# These tests run in a real browser.
foreach(name IN ITEMS admin alarm_chain alarm_link alerts care_follow crash page day drafts facts guide hall intake intake_browser jobs ledger ledger_tables life link merging neighbours new_address officer own_day phone_fit posts proxy rebook records requests residents routes sessions setup sheet shelf staying_up studio today trouble warden)
  add_test(NAME counter_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(counter_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(counter_${name})
  yizhan_test_seconds(30 counter_${name})
endforeach()
yizhan_test_seconds(100 counter_day counter_page)
set_tests_properties(counter_phone_fit PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_programs(counter-visitor)
yizhan_long_tests(test_counter_jot test_counter_logins test_counter_requests test_counter_setup
  test_counter_programmes test_counter_stead test_counter_twins test_counter_warden)
yizhan_long_tests(test_counter_admin test_counter_phone test_counter_studio test_remote_help)

# In CI, tests without a browser cover the same subjects, so these are marked as extra tests.
yizhan_extra_tests(counter_admin counter_facts counter_intake_browser counter_jobs counter_posts
  counter_rebook counter_shelf counter_studio counter_warden)

yizhan_sample(counter_day who_comes a_line_that_breaks)
yizhan_sample(counter_page from_the_call_to_the_follow_up keyboard_alone
  nothing_is_wrong_with_the_pages forms_and_sessions behind_a_proxy)
yizhan_sample(counter_own_day a_first_visit findings_and_the_month supplies_at_the_desk
              who_reads_which_address a_next_visit_counts_once_it_holds_a_report
              her_area_has_only_streets her_words_go_with_a_request_to_an_office)
yizhan_sample(counter_proxy one_address)
yizhan_sample(counter_trouble somebody_else_moved_it two_at_one_browser)

# In CI, the features' own tests, counter_ledger and counter_requests cover the same subjects, so
# these are marked as extra tests.
yizhan_extra_tests(counter_ledger_tables counter_merging counter_sessions)
