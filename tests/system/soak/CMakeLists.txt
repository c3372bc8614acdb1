# The soak test takes a station through 400 days, but simulates activity on only some of them,
# whereas `./yizhan soak` simulates every day. The short run has three such days, enough for the
# millisecond counter to wrap and for the test's two restores, and outside CI it uses the
# sanitizers. The run over the whole span has sixteen, and uses the optimised programs.
set(soak ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/soak.py)
add_test(NAME soak_short COMMAND ${soak} --days 150 --every 50)
set_tests_properties(soak_short PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
add_test(NAME soak COMMAND ${soak} --days 400 --every 25)
set_tests_properties(soak PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(soak_short)
yizhan_extra_tests(soak)
yizhan_test_seconds(200 soak)
yizhan_test_seconds(60 soak_short)
