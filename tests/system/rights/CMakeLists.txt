# This library applies the example ops in ops.txt to a hub with the example content.
add_library(rights_story STATIC story.c)
target_include_directories(rights_story PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(rights_story PRIVATE flags PUBLIC store_fixture)

yizhan_test(test_op_rights SOURCES test_op_rights.c LINKS rights_story)
yizhan_test(test_op_bystanders SOURCES test_op_bystanders.c LINKS rights_story)
yizhan_test(test_op_sequences SOURCES test_op_sequences.c LINKS rights_story)
yizhan_test(test_personal_pages SOURCES test_personal_pages.c LINKS rights_story)

add_executable(marked-hub marked_hub.c)
target_link_libraries(marked-hub PRIVATE flags rights_story)
add_test(NAME web_escaping COMMAND ${Python3_EXECUTABLE} -B test_escaping.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(web_escaping PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_test_seconds(50 web_escaping)
yizhan_long_programs(marked-hub)
yizhan_long_tests(test_op_rights test_op_bystanders test_op_sequences web_escaping)
yizhan_long_tests(test_personal_pages)

yizhan_test(test_rights_of_corrections SOURCES test_rights_of_corrections.c LINKS store_fixture)
