yizhan_test(test_counter_lending SOURCES test_lending.c ../browser.c LINKS store_fixture hub)
