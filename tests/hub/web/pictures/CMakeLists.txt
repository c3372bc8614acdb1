yizhan_test(test_counter_pictures SOURCES test_pictures.c LINKS web_browser store_fixture hub)
