yizhan_test(test_timetable_histories
  SOURCES test_histories.c checks.c content.c history.c model.c staff.c visitors.c
    ../../system/sim/rng.c
  LINKS studio_fixture)
yizhan_long_tests(test_timetable_histories)
yizhan_test_seconds(15 test_timetable_histories)

add_test(NAME timetable_histories_many COMMAND ${YIZHAN_JOURNEYS}/test_timetable_histories 100 200
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_property(TEST timetable_histories_many APPEND PROPERTY LABELS tools)
yizhan_extra_tests(timetable_histories_many)
yizhan_test_seconds(200 timetable_histories_many)
