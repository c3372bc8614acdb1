add_test(NAME launcher
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_launcher.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})

add_test(NAME launcher_browser
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_browser.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(launcher_browser PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")

foreach(name demo demo_parts script_errors)
  add_test(NAME launcher_${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
endforeach()
set_tests_properties(launcher_demo PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")

yizhan_long_tests(launcher launcher_browser launcher_demo launcher_demo_parts
  launcher_script_errors)
yizhan_test_seconds(30 launcher launcher_browser launcher_demo)

# These tests are labelled `extra`, which leaves them out of the usual long run, because demo_page
# already shows the demo in a browser in CI.
yizhan_extra_tests(launcher_browser launcher_demo)

foreach(release 12 13)
  add_test(NAME readme_debian${release}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_readme.py ${release})
endforeach()
add_test(NAME hub_only COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_hub_only.py)
set(in_fresh_debian readme_debian12 readme_debian13 hub_only)
set_tests_properties(${in_fresh_debian} PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}" TIMEOUT 5400)
yizhan_root_tests(${in_fresh_debian})
yizhan_test_seconds(600 ${in_fresh_debian})

add_test(NAME plain_cmake COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_plain_cmake.py)
yizhan_extra_tests(plain_cmake)
