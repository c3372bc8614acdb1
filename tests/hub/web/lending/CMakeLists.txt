yizhan_test(test_counter_lending SOURCES test_lending.c ../browser.c LINKS store_fixture hub)
yizhan_long_tests(test_counter_lending)
