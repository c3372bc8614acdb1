yizhan_test(test_counter_pictures SOURCES test_pictures.c ../browser.c LINKS store_fixture hub)
