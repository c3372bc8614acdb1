yizhan_test(test_signups SOURCES test_signups.c LINKS features)

foreach(name browser chat_texts month pasting)
  add_test(NAME signups_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(signups_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(signups_${name})
  yizhan_test_seconds(30 signups_${name})
endforeach()
