yizhan_test(test_things SOURCES test_things.c LINKS store_fixture)
yizhan_test(test_domain_thing SOURCES test_rules.c LINKS features)
yizhan_test(test_domain_supply SOURCES test_rules_supply.c LINKS features)

yizhan_long_tests(test_things)
