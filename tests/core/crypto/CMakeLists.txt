foreach(subject badge keys member session ticket personal enrolment env_real)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS core PkgConfig::QRENCODE)
endforeach()
