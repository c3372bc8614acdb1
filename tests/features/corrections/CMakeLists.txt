yizhan_test(test_corrections SOURCES test_corrections.c LINKS store_fixture)
