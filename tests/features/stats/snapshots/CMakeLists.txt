yizhan_test(test_disclosure SOURCES test_disclosure.c LINKS features)
yizhan_test(test_census SOURCES test_census.c LINKS store_fixture)
yizhan_long_tests(test_disclosure test_census)
