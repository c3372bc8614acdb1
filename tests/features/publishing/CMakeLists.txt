yizhan_test(test_consequences SOURCES test_consequences.c LINKS studio_fixture)
yizhan_test(test_kept_rows SOURCES test_kept_rows.c LINKS objects_fixture)
yizhan_test(test_outliving SOURCES test_outliving.c section_list.c LINKS rights_story)
yizhan_test(test_timetables SOURCES test_timetables.c LINKS studio_fixture)
yizhan_long_tests(test_outliving test_timetables)
yizhan_test_seconds(10 test_timetables)

add_test(NAME editing_right
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_editing_right.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(editing_right PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(editing_right)
yizhan_test_seconds(8 editing_right)
