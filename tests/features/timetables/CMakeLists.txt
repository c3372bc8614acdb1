yizhan_test(test_timetable_histories
  SOURCES test_histories.c checks.c content.c history.c model.c staff.c visitors.c
    ../../system/sim/rng.c
  LINKS studio_fixture)
yizhan_long_tests(test_timetable_histories)
yizhan_test_seconds(15 test_timetable_histories)

foreach(first 100 150 200 250)
  set(name timetable_histories_${first})
  add_test(NAME ${name} COMMAND ${YIZHAN_OPTIMISED}/test_timetable_histories ${first} 50
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  yizhan_extra_tests(${name})
  yizhan_test_seconds(120 ${name})
endforeach()
