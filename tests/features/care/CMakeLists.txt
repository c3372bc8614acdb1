yizhan_test(test_care SOURCES test_care.c LINKS store_fixture)
yizhan_test(test_care_move SOURCES test_move.c LINKS store_fixture)

add_test(NAME care_move_pages COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_move_pages.py)
set_tests_properties(care_move_pages PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(care_move_pages)
yizhan_test_seconds(15 care_move_pages)
yizhan_long_tests(test_care)
yizhan_long_tests(test_care_move)

yizhan_test(test_care_case SOURCES test_case.c ../escalation/stage.c LINKS store_fixture)
yizhan_long_tests(test_care_case)
add_test(NAME care_every_case COMMAND ${YIZHAN_JOURNEYS}/test_care_case --all WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
yizhan_extra_tests(care_every_case)

add_test(NAME care_duty_pages COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_duty_pages.py)
set_tests_properties(care_duty_pages PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(care_duty_pages)
yizhan_test_seconds(50 care_duty_pages)
