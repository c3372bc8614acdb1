yizhan_test(test_lang SOURCES test_lang.c LINKS core)

# The catalogues are ordinary gettext files: msgfmt must find nothing to say against them.
find_program(MSGFMT msgfmt)
foreach(language zh en)
  if(MSGFMT)
    add_test(NAME lang_msgfmt_${language}
      COMMAND ${MSGFMT} --check -o ${CMAKE_CURRENT_BINARY_DIR}/${language}.mo
              ${PROJECT_SOURCE_DIR}/assets/lang/${language}.po)
    set_tests_properties(lang_msgfmt_${language} PROPERTIES FAIL_REGULAR_EXPRESSION "warning|error")
  endif()
endforeach()
