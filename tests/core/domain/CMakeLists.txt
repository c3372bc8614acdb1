foreach(subject amenity booking calendar call code member number op phone rebook recurrence request rider session
    session_off supply term thing)
  yizhan_test(test_domain_${subject} SOURCES test_${subject}.c LINKS core)
endforeach()
