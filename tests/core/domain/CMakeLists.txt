foreach(subject booking calendar code member number op phone rebook recurrence request session
    session_off term opening)
  yizhan_test(test_domain_${subject} SOURCES test_${subject}.c LINKS core)
endforeach()
