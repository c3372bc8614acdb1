yizhan_test(test_matching SOURCES test_matching.c LINKS store_fixture)
yizhan_long_tests(test_matching)
