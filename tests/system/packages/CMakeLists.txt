# The scripts check_*.py in this folder take too long for CI; their headers give their commands.
foreach(name package_history package_screen update_trial lintian hardening)
  add_test(NAME ${name}
    COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
endforeach()
add_test(NAME network_helper
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_network_helper.py)
yizhan_long_tests(network_helper)
yizhan_long_tests(package_history package_screen lintian hardening)

foreach(name recogniser_choice recogniser_mirror recogniser_install recogniser_service)
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
endforeach()
yizhan_extra_tests(recogniser_mirror recogniser_install)
yizhan_root_tests(recogniser_service)

# These tests cover the self-contained kiosk package, which bundles its libraries. ./yizhan makes
# the packages for the tests whose names begin with debian11_.
add_test(NAME package_bundle
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_package_bundle.py)
add_test(NAME debian11_package
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_debian11.py build/packages)
add_test(NAME debian11_arm64
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_debian11.py
    build/packages-debian12-arm64)
add_test(NAME debian11_updates
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_debian11_updates.py build/packages)
set(on_debian11 debian11_package debian11_arm64 debian11_updates)
set_tests_properties(${on_debian11} PROPERTIES TIMEOUT 3600
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED};YIZHAN_FLEET_LIMIT_S=3500")
yizhan_root_tests(${on_debian11})
yizhan_test_seconds(300 ${on_debian11})
