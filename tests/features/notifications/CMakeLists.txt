yizhan_test(test_outbox SOURCES test_outbox.c LINKS store_fixture)
