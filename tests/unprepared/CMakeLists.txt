# The tests with the label `tools` need root, or what ./yizhan downloads and installs for them.
# ctest disables them unless YIZHAN_PREPARED is set, as it is by `./yizhan test`.
get_property(tests GLOBAL PROPERTY TESTS_WITH_TOOLS)
list(JOIN tests " " tests)
file(CONFIGURE OUTPUT disable.cmake @ONLY CONTENT [[
if(NOT DEFINED ENV{YIZHAN_PREPARED})
  set_tests_properties(@tests@ PROPERTIES DISABLED ON)
endif()
]])
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${CMAKE_CURRENT_BINARY_DIR}/disable.cmake)
