yizhan_test(test_care_months
  SOURCES main.c checks.c elders.c festival.c model.c staff.c ../../escalation/stage.c ../../../system/sim/rng.c
  LINKS store_fixture)
yizhan_long_tests(test_care_months)
yizhan_test_seconds(10 test_care_months)

foreach(first 100 125 150 175)
  add_test(NAME care_months_${first} COMMAND ${YIZHAN_OPTIMISED}/test_care_months --seed ${first} --count 25
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  yizhan_extra_tests(care_months_${first})
  yizhan_test_seconds(120 care_months_${first})
endforeach()
