add_test(NAME privacy_markers COMMAND ${Python3_EXECUTABLE} -B test_markers.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_markers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(50 privacy_markers)
yizhan_long_tests(privacy_markers)

yizhan_test(test_privacy_of_additions SOURCES test_privacy_of_additions.c LINKS store_fixture)

add_test(NAME privacy_wizard_markers COMMAND ${Python3_EXECUTABLE} -B test_wizard_markers.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_wizard_markers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(25 privacy_wizard_markers)
yizhan_long_tests(privacy_wizard_markers)
yizhan_sample(privacy_wizard_markers centre)

add_test(NAME privacy_complained_of COMMAND ${Python3_EXECUTABLE} -B test_complained_of.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_complained_of PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(15 privacy_complained_of)
yizhan_long_tests(privacy_complained_of)

add_test(NAME privacy_next_user COMMAND ${Python3_EXECUTABLE} -B test_next_user.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_next_user PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(25 privacy_next_user)
yizhan_long_tests(privacy_next_user)
yizhan_sample(privacy_next_user rest_stop
  an_ordinary_draft_survives_a_reload back_and_forward_show_nothing_that_is_forgotten
  a_confidential_ticket_leaves_no_trace)

add_test(NAME privacy_phone_readers COMMAND ${Python3_EXECUTABLE} -B test_phone_readers.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_phone_readers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(10 privacy_phone_readers)
yizhan_long_tests(privacy_phone_readers)

add_test(NAME privacy_neighbour COMMAND ${Python3_EXECUTABLE} -B test_neighbour.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_neighbour PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(30 privacy_neighbour)
yizhan_long_tests(privacy_neighbour)
yizhan_sample(privacy_neighbour centre)

add_test(NAME privacy_ticket_number COMMAND ${Python3_EXECUTABLE} -B test_ticket_number.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(privacy_ticket_number PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_test_seconds(90 privacy_ticket_number)
yizhan_long_tests(privacy_ticket_number)
yizhan_sample(privacy_ticket_number the_slips_of_a_kiosk what_a_member_does_is_marked)

yizhan_test(test_typed_number
  SOURCES test_typed_number.c ../ways_in/holder.c ../ways_in/kiosk.c ../ways_in/web.c
  LINKS web_browser screens_world store_fixture public_phone)
target_compile_definitions(test_typed_number
  PRIVATE WAYS_CONTENT="${CMAKE_CURRENT_SOURCE_DIR}/../ways_in/content")
yizhan_long_tests(test_typed_number)
