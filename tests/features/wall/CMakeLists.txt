yizhan_test(test_wall SOURCES test_wall.c LINKS store_fixture)
