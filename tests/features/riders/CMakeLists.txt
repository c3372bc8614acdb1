foreach(subject card_histories reststop riders)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()
yizhan_test(test_domain_rider SOURCES test_rules.c LINKS features)
yizhan_test(test_domain_amenity SOURCES test_rules_amenity.c LINKS features)

yizhan_long_tests(test_card_histories test_reststop test_riders)
