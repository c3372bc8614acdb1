add_library(moves_walk STATIC walk.c press.c compare.c)
target_link_libraries(moves_walk PRIVATE flags PUBLIC web_browser store_fixture public_phone)

yizhan_test(test_request_moves SOURCES test_request_moves.c LINKS moves_walk)
yizhan_long_tests(test_request_moves)
# The 36 parts together cover every starting state, however many there are.
foreach(part RANGE 1 36)
  add_test(NAME request_moves_all_${part} COMMAND ${YIZHAN_OPTIMISED}/test_request_moves all ${part}/36)
  yizhan_extra_tests(request_moves_all_${part})
endforeach()

yizhan_test(test_wall_moves SOURCES test_wall_moves.c LINKS moves_walk)
yizhan_long_tests(test_wall_moves)

foreach(subject booking queue loan)
  yizhan_test(test_${subject}_moves SOURCES test_${subject}_moves.c LINKS moves_walk)
  yizhan_long_tests(test_${subject}_moves)
endforeach()
foreach(subject queue loan)
  add_test(NAME ${subject}_moves_all COMMAND ${YIZHAN_OPTIMISED}/test_${subject}_moves all)
  yizhan_extra_tests(${subject}_moves_all)
endforeach()
foreach(start RANGE 3)
  add_test(NAME booking_moves_all_${start} COMMAND ${YIZHAN_OPTIMISED}/test_booking_moves all ${start})
  yizhan_extra_tests(booking_moves_all_${start})
endforeach()

add_test(NAME alarm_moves COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_alarm_moves.py)
set_tests_properties(alarm_moves PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(alarm_moves)
yizhan_test_seconds(45 alarm_moves)
foreach(source press_sos call_then_press_sos press_sos_then_call whistle press_home_button report_danger)
  add_test(NAME alarm_moves_all_${source} COMMAND ${Python3_EXECUTABLE} -B
    ${CMAKE_CURRENT_SOURCE_DIR}/test_alarm_moves.py -k printer -k without)
  set_tests_properties(alarm_moves_all_${source} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED};YIZHAN_ALARM_SOURCE=${source}")
  yizhan_extra_tests(alarm_moves_all_${source})
endforeach()

add_executable(walk_told told.c told_kiosk.c told_moves.c told_reading.c told_rules.c told_visits.c
  told_news.c told_wishes.c ../ways_in/kiosk.c)
target_link_libraries(walk_told PRIVATE flags moves_walk screens_world)
yizhan_long_programs(walk_told)
add_dependencies(optimised-for-tests walk_told)
add_test(NAME test_told COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_told.py
  ${YIZHAN_OPTIMISED}/walk_told)
set_tests_properties(test_told PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(test_told)
