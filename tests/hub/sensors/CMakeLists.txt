yizhan_test(test_sensor_gate SOURCES test_gate.c LINKS store_fixture hub)
add_test(NAME hub_sensors COMMAND ${Python3_EXECUTABLE} -B test_sensors.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
add_test(NAME hub_sensors_reach COMMAND ${Python3_EXECUTABLE} -B test_reach.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(hub_sensors PROPERTIES ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
set_tests_properties(hub_sensors_reach PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(hub_sensors hub_sensors_reach)
yizhan_test_seconds(5 hub_sensors hub_sensors_reach)
