yizhan_test(test_editors_cases REPEATS SOURCES test_cases.c LINKS objects_fixture)
yizhan_test(test_editors_histories REPEATS
  SOURCES test_histories.c ../../system/sim/rng.c LINKS objects_fixture)
yizhan_test(test_editors_order SOURCES test_order.c ../../system/sim/rng.c LINKS objects_fixture)
yizhan_long_tests(test_editors_cases test_editors_histories test_editors_order)
