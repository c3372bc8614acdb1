yizhan_test(test_editors_cases SOURCES test_cases.c LINKS objects_fixture)
yizhan_test(test_editors_histories
  SOURCES test_histories.c ../../system/sim/rng.c LINKS objects_fixture)
yizhan_test(test_editors_order SOURCES test_order.c ../../system/sim/rng.c LINKS objects_fixture)
yizhan_long_tests(test_editors_cases test_editors_histories test_editors_order)
yizhan_test(test_editors_home SOURCES test_home.c LINKS objects_fixture)
yizhan_test(test_editors_kiosk_draft SOURCES test_kiosk_draft.c LINKS objects_fixture)
yizhan_long_tests(test_editors_home test_editors_kiosk_draft)

add_test(NAME editors_home_clicks COMMAND ${Python3_EXECUTABLE} -B test_home_clicks.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(editors_home_clicks PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_extra_tests(editors_home_clicks)

add_test(NAME editors_group_clicks COMMAND ${Python3_EXECUTABLE} -B test_group_clicks.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(editors_group_clicks PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(editors_group_clicks)

yizhan_test(test_editors_warnings SOURCES test_warnings.c
  LINKS screens_world PkgConfig::JANSSON)
yizhan_long_tests(test_editors_warnings)

foreach(part Forms Previews)
  string(TOLOWER editors_${part} name)
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B test_every_form.py ${part}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(${name})
  yizhan_test_seconds(25 ${name})
endforeach()

add_test(NAME editors_take_back COMMAND ${Python3_EXECUTABLE} -B test_take_back.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(editors_take_back PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(editors_take_back)
yizhan_test_seconds(25 editors_take_back)
