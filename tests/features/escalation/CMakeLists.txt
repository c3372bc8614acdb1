yizhan_test(test_reach SOURCES test_reach.c LINKS store_fixture)
