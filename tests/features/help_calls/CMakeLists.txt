yizhan_test(test_calls SOURCES test_calls.c LINKS store_fixture)
