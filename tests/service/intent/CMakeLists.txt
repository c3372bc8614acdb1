yizhan_test(test_memo SOURCES test_memo.c LINKS service)
