# The station through 400 days, some of them lived; each of them by `./yizhan soak`.
add_test(NAME soak
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/soak.py --days 400 --every 25)
set_tests_properties(soak PROPERTIES LABELS long COST 30
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
