yizhan_test(test_counter_figures SOURCES test_figures.c LINKS web_browser store_fixture hub)
yizhan_test(test_counter_callers SOURCES test_callers.c LINKS web_browser store_fixture hub)

add_test(NAME counter_figures
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_browser.py)
set_tests_properties(counter_figures PROPERTIES ENVIRONMENT
  "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_figures)
yizhan_test_seconds(20 counter_figures)
yizhan_long_tests(test_counter_callers test_counter_figures)

add_test(NAME counter_callers
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_callers.py)
set_tests_properties(counter_callers PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_callers)
