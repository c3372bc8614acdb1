yizhan_test(test_care SOURCES test_care.c LINKS store_fixture)
