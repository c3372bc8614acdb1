foreach(subject desk_orders desk_slips)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()
