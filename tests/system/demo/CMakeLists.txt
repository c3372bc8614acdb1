add_test(NAME demo_page
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_page.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
# This test uses the optimised programs, as `./yizhan run` does.
set_tests_properties(demo_page PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(demo_page)
yizhan_test_seconds(60 demo_page)

add_test(NAME demo_setup
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_setup.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(demo_setup PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(demo_setup)
yizhan_test_seconds(20 demo_setup)

yizhan_sample(demo_page the_five_things)

add_test(NAME demo_container
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_container.py)
set_tests_properties(demo_container PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}" TIMEOUT 3600)
yizhan_root_tests(demo_container)
yizhan_test_seconds(600 demo_container)
