foreach(subject demo mistakes icons catalogue)
  yizhan_test(test_content_${subject} SOURCES test_${subject}.c LINKS content store)
endforeach()
yizhan_test(test_content_export SOURCES test_export.c LINKS content)
