yizhan_test(test_things SOURCES test_things.c LINKS store_fixture)
