yizhan_test(test_setup_station SOURCES test_station.c LINKS store_fixture)
