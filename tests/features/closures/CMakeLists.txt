yizhan_test(test_presence_histories SOURCES test_histories.c model.c colleagues.c ../../system/sim/rng.c
  LINKS screens_world store_fixture)
yizhan_long_tests(test_presence_histories)
yizhan_test_seconds(15 test_presence_histories)

add_test(NAME closures COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_closures.py)
set_tests_properties(closures PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(closures)
yizhan_test_seconds(45 closures)
