yizhan_test(test_content_updates SOURCES test_updates.c LINKS store_fixture)
yizhan_long_tests(test_content_updates)
# The test kept_all_updates runs this program.
add_dependencies(optimised-for-tests test_content_updates)
set_target_properties(test_content_updates PROPERTIES EXCLUDE_FROM_ALL OFF)

add_test(NAME editions COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_editions.py)
yizhan_long_tests(editions)

# This test needs the git history, and the content as it is committed.
add_test(NAME next_release COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_next_release.py)
set_tests_properties(next_release PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_extra_tests(next_release)

add_test(NAME updated_stations COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_stations.py)
set_tests_properties(updated_stations PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(updated_stations)
yizhan_sample(updated_stations e2723c1e_eb97a5e2_rest_stop eb97a5e2_centre eb97a5e2_point
  one_update_changes_the_copy_and_its_original)
yizhan_test_seconds(20 updated_stations)
