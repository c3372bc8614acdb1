yizhan_test(test_outline SOURCES test_outline.c sample.c LINKS web_browser store_fixture hub)
