yizhan_test(test_calls SOURCES test_calls.c LINKS store_fixture)
yizhan_test(test_domain_call SOURCES test_rules.c LINKS features)
