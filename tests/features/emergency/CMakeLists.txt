yizhan_test(test_alarm SOURCES test_alarm.c LINKS store_fixture)
