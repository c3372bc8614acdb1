foreach(subject opus said wave)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS speech)
endforeach()
yizhan_test(test_voice SOURCES test_voice.c LINKS speech)
