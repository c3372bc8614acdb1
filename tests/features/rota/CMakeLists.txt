yizhan_test(test_rota SOURCES test_rota.c LINKS store_fixture)
