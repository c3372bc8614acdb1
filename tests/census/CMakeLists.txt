yizhan_test(test_disclosure SOURCES test_disclosure.c LINKS census)
yizhan_test(test_census SOURCES test_census.c LINKS store_fixture census people PkgConfig::JANSSON)
