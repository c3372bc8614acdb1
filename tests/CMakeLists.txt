# No test has a limit of its own, as a machine may be busy: ctest ends what hangs after 25 minutes.
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
  ${CMAKE_CURRENT_SOURCE_DIR}/environment.cmake)

add_compile_options(${less_optimised})

# The launcher makes this environment. Without it, the system's Python must have requirements.txt.
if(EXISTS ${PROJECT_SOURCE_DIR}/build/python/bin/python)
  set(Python3_EXECUTABLE ${PROJECT_SOURCE_DIR}/build/python/bin/python)
endif()

# README.md describes the sets of tests. A test is quick unless it is named here.
# For the label `tools`, the launcher installs browsers and servers, and builds optimised programs.
function(yizhan_long_tests)
  yizhan_sanitized_tests(${ARGN})
  foreach(test ${ARGN})
    if(TARGET ${test})
      set_target_properties(${test} PROPERTIES RUNS_FROM ${YIZHAN_JOURNEYS})
      # The launcher builds the programs that the chosen tests name.
      if(NOT YIZHAN_OPTIMISED STREQUAL CMAKE_RUNTIME_OUTPUT_DIRECTORY)
        set_target_properties(${test} PROPERTIES EXCLUDE_FROM_ALL ON)
      endif()
    endif()
  endforeach()
endfunction()

# These long tests read bad input or use devices, so their programs always have the sanitizers.
function(yizhan_sanitized_tests)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS long)
  foreach(test ${ARGN})
    if(TARGET ${test})
      yizhan_long_programs(${test})
    else()
      set_property(TEST ${test} APPEND PROPERTY LABELS tools)
      set_property(GLOBAL APPEND PROPERTY TESTS_WITH_TOOLS ${test})
    endif()
  endforeach()
endfunction()

# These repeat a quick or long test with more looks, seeds, days or network speeds, or as a journey.
function(yizhan_extra_tests)
  yizhan_long_tests(${ARGN})
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS extra)
endfunction()

# These need root, and containers or QEMU.
function(yizhan_root_tests)
  yizhan_extra_tests(${ARGN})
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS root)
endfunction()

# yizhan_sample(TEST CASE…): `./yizhan test --long` runs only the methods test_CASE of this Python
# test, which must use ending.main. Call it after setting the test's environment.
function(yizhan_sample test)
  list(JOIN ARGN " " cases)
  set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT "YIZHAN_SAMPLE_CASES=${cases}")
endfunction()

# The quick tests are run without building these targets.
function(yizhan_long_programs)
  set_target_properties(${ARGN} PROPERTIES IS_FOR_LONG_TESTS ON)
endfunction()
# CI builds this, so that no program is left broken because no test of that run needs it.
add_custom_target(every-program)
add_custom_target(quick-tests)
add_dependencies(quick-tests yizhan-hub yizhan-kiosk yizhanctl)

# ctest starts the tests with the highest cost first. Tests of more than a few seconds say roughly
# how many they take, so that none of them is left running alone at the end.
function(yizhan_test_seconds seconds)
  set_tests_properties(${ARGN} PROPERTIES COST ${seconds})
endfunction()

# What long tests take from YIZHAN_OPTIMISED and YIZHAN_JOURNEYS, besides the programs test_NAME in
# their commands. The launcher builds this target without sanitizers.
add_custom_target(optimised-for-tests)
add_dependencies(optimised-for-tests counter-visitor make_store marked-hub run_screens soak-clocks walk
  yizhan-demo-history yizhan-hub yizhan-kiosk yizhan-life yizhan-sim yizhan-transcripts yizhanctl)

# Each folder with tests has a CMakeLists.txt of its own.
file(GLOB_RECURSE subjects RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
list(FILTER subjects INCLUDE REGEX /)
list(REMOVE_ITEM subjects unprepared/CMakeLists.txt)
foreach(subject ${subjects})
  get_filename_component(folder ${subject} DIRECTORY)
  add_subdirectory(${folder})
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    get_target_property(type ${target} TYPE)
    get_target_property(is_long ${target} IS_FOR_LONG_TESTS)
    get_target_property(is_excluded ${target} EXCLUDE_FROM_ALL)
    if(type MATCHES "EXECUTABLE|MODULE")
      add_dependencies(every-program ${target})
    endif()
    if(type MATCHES "EXECUTABLE|MODULE" AND NOT is_long AND NOT is_excluded)
      add_dependencies(quick-tests ${target})
    endif()
  endforeach()
  # `./yizhan test --postgres` runs these with their hubs on PostgreSQL.
  if(folder MATCHES "^(core/store|features|service|hub)")
    get_property(names DIRECTORY ${folder} PROPERTY TESTS)
    list(APPEND on_both_engines ${names})
  endif()
endforeach()
list(JOIN on_both_engines "|" on_both_engines)
file(WRITE ${PROJECT_BINARY_DIR}/on-both-engines.regex "^(${on_both_engines})$")

# An option they do not know is no folder's name.
foreach(tool yizhan-gallery yizhan-transcripts run_screens walk yizhan-monkey)
  add_test(NAME options_${tool} COMMAND sh -c
    [["$1" --help && { "$1" --no-such-option there x; test $? -eq 2; } && { "$1" --also; test $? -eq 2; }]]
    - $<TARGET_FILE:${tool}>)
  yizhan_long_tests(options_${tool})
endforeach()

# ctest reads the folders in the order in which they were added, so this one knows every test.
add_subdirectory(unprepared)
