# The fuzz target of the API uses this library too.
add_library(api_scene STATIC scene.c)
target_compile_definitions(api_scene PRIVATE STATION="${PROJECT_SOURCE_DIR}/tests/support/station")
target_link_libraries(api_scene PRIVATE flags PUBLIC store_fixture)

foreach(subject calls changes consent writes)
  yizhan_test(test_api_${subject} SOURCES test_${subject}.c LINKS api_scene)
endforeach()
yizhan_long_tests(test_api_changes test_api_consent)
