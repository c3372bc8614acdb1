yizhan_test(test_lang SOURCES test_lang.c LINKS core)
