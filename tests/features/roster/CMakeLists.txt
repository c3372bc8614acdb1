yizhan_test(test_roster SOURCES test_roster.c LINKS store_fixture)
