yizhan_test(test_counter_editor SOURCES test_editor.c bench.c filled.c
  LINKS web_browser store_fixture hub)
yizhan_test_seconds(45 test_counter_editor)

add_test(NAME counter_editor
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_editor.py)
set_tests_properties(counter_editor PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_editor)
yizhan_test_seconds(40 counter_editor)

yizhan_test(test_editor_merge SOURCES test_merge.c bench.c filled.c
  LINKS web_browser store_fixture hub)
yizhan_test(test_editor_sections SOURCES test_sections.c bench.c filled.c
  LINKS web_browser store_fixture hub)
yizhan_test_seconds(30 test_editor_sections)
yizhan_long_tests(test_counter_editor test_editor_merge test_editor_sections)

add_test(NAME counter_hours
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_hours.py)
set_tests_properties(counter_hours PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_hours)

add_test(NAME counter_timetable
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_timetable.py)
set_tests_properties(counter_timetable PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_timetable)

add_test(NAME counter_planned_timetable
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_planned_timetable.py)
set_tests_properties(counter_planned_timetable PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_planned_timetable)

yizhan_test(test_editor_defaults SOURCES test_defaults.c bench.c filled.c meaning.c
  LINKS web_browser store_fixture hub)
yizhan_long_tests(test_editor_defaults)

# In CI, counter_planned_timetable changes a timetable without a browser, so this test is marked as
# an extra one.
yizhan_extra_tests(counter_timetable)

yizhan_sample(counter_editor a_point_is_marked_on_the_plan)

add_test(NAME counter_few_steps
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_few_steps.py)
set_tests_properties(counter_few_steps PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_few_steps)
yizhan_extra_tests(counter_few_steps)

add_test(NAME counter_looks
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_looks.py)
set_tests_properties(counter_looks PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_looks)
