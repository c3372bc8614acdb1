yizhan_test(test_care_months
  SOURCES main.c checks.c elders.c model.c staff.c ../../escalation/stage.c ../../../system/sim/rng.c
  LINKS store_fixture)
yizhan_long_tests(test_care_months)
yizhan_test_seconds(10 test_care_months)

add_test(NAME care_many_months COMMAND ${YIZHAN_JOURNEYS}/test_care_months --seed 100 --count 100
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
yizhan_extra_tests(care_many_months)
