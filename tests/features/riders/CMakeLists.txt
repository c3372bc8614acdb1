foreach(subject reststop riders)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()
