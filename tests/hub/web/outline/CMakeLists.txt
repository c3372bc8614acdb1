yizhan_test(test_outline SOURCES test_outline.c sample.c ../browser.c LINKS store_fixture hub)
