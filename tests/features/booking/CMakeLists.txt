foreach(subject changes extent last_word offers pools rebook)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()
