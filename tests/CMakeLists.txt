# No test has a limit of its own, as a machine may be busy: ctest ends what hangs after 25 minutes.
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
  ${CMAKE_CURRENT_SOURCE_DIR}/environment.cmake)

# `./yizhan test` runs the unit tests, the screen tests, the style tests, a short simulation and one
# end-to-end journey for each kind of user. All other tests are long: only `--all` runs them.
function(yizhan_long_tests)
  set_tests_properties(${ARGN} PROPERTIES LABELS long)
endfunction()

# ctest starts the tests with the highest cost first. Tests of more than a few seconds say roughly
# how many they take, so that none of them is left running alone at the end.
function(yizhan_test_seconds seconds)
  set_tests_properties(${ARGN} PROPERTIES COST ${seconds})
endfunction()

# What long tests take from YIZHAN_OPTIMISED. The launcher builds this target without sanitizers.
add_custom_target(optimised-for-tests)
add_dependencies(optimised-for-tests run_screens soak-clocks test_names test_rates test_sim_plants
  test_sim_vfs test_upgrade walk yizhan-demo-history yizhan-hub yizhan-kiosk yizhan-sim yizhanctl)

# Each folder with tests has a CMakeLists.txt of its own.
file(GLOB_RECURSE subjects RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
list(FILTER subjects INCLUDE REGEX /)
foreach(subject ${subjects})
  get_filename_component(folder ${subject} DIRECTORY)
  add_subdirectory(${folder})
  # `./yizhan test --postgres` runs these with their hubs on PostgreSQL.
  if(folder MATCHES "^(core/store|features|service|hub)")
    get_property(names DIRECTORY ${folder} PROPERTY TESTS)
    list(APPEND on_both_engines ${names})
  endif()
endforeach()
list(JOIN on_both_engines "|" on_both_engines)
file(WRITE ${PROJECT_BINARY_DIR}/on-both-engines.regex "^(${on_both_engines})$")

# An option they do not know is no folder's name.
foreach(tool yizhan-gallery run_screens walk yizhan-monkey)
  add_test(NAME options_${tool} COMMAND sh -c
    "$1 --help && { $1 --no-such-option there x; test $? -eq 2; } && { $1 --also; test $? -eq 2; }"
    - $<TARGET_FILE:${tool}>)
endforeach()
