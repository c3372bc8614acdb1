# The test classes use a real hub, in turn with plain HTTP requests, with a real kiosk and with
# Chromium.
foreach(name IN ITEMS Forms Kiosk Browser)
  string(TOLOWER "report_${name}" test)
  add_test(NAME ${test} COMMAND ${Python3_EXECUTABLE} -B test_report.py ${name}Test
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${test} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(${test})
  yizhan_test_seconds(20 ${test})
endforeach()

add_test(NAME report_consent COMMAND ${Python3_EXECUTABLE} -B test_consent.py ConsentTest
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(report_consent PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(report_consent)

add_test(NAME report_crisis COMMAND ${Python3_EXECUTABLE} -B test_crisis.py CrisisTest
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(report_crisis PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(report_crisis)

yizhan_sample(report_forms mistakes_and_uploads danger_is_never_joined a_danger_needs_no_code
  confirmation_code)
yizhan_sample(report_browser pothole)
yizhan_sample(report_kiosk a_phones_ticket_at_night)
