yizhan_test(test_people SOURCES test_people.c LINKS store_fixture)
yizhan_test(test_import_undo SOURCES test_import_undo.c LINKS store_fixture)
yizhan_test(test_import_corrected SOURCES test_import_corrected.c LINKS store_fixture)

# Both doors of a running hub.
add_test(NAME people_import COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_import.py)
set_tests_properties(people_import PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(people_import)
yizhan_test_seconds(90 people_import)
# One of its imports needs much of a processor to end within the time that a command may take.
set_tests_properties(people_import PROPERTIES PROCESSORS 3)

add_test(NAME building_labels COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_labels.py)
set_tests_properties(building_labels PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(building_labels)

add_test(NAME people_village COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_village.py)
set_tests_properties(people_village PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(people_village)
yizhan_long_tests(test_import_undo test_import_corrected)
