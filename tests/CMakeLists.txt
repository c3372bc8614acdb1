# No test has a limit of its own, as a machine may be busy: ctest ends what hangs after 25 minutes.
set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES
  ${CMAKE_CURRENT_SOURCE_DIR}/environment.cmake)

# Each folder with tests has a CMakeLists.txt of its own.
file(GLOB_RECURSE subjects RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */CMakeLists.txt)
list(FILTER subjects INCLUDE REGEX /)
foreach(subject ${subjects})
  get_filename_component(folder ${subject} DIRECTORY)
  add_subdirectory(${folder})
endforeach()

# An option they do not know is no folder's name.
foreach(tool yizhan-gallery run_screens walk yizhan-monkey)
  add_test(NAME options_${tool} COMMAND sh -c
    "$1 --help && { $1 --no-such-option there x; test $? -eq 2; } && { $1 --also; test $? -eq 2; }"
    - $<TARGET_FILE:${tool}>)
endforeach()
