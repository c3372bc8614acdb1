foreach(subject bare_number line link pictures refused sessions)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()
yizhan_long_tests(test_link test_refused test_sessions)
