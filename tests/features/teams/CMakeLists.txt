yizhan_test(test_teams SOURCES test_teams.c LINKS store_fixture)

# This test runs in a real browser.
add_test(NAME counter_certificate
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_certificate.py
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}/tests/hub/web)
set_tests_properties(counter_certificate PROPERTIES ENVIRONMENT
  "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_certificate)
yizhan_test_seconds(30 counter_certificate)

yizhan_long_tests(test_teams)

add_test(NAME teams_photos
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_photos.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(teams_photos PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(teams_photos)
yizhan_test_seconds(30 teams_photos)
