# Chooses the C compiler, unless the builder has named one. Debian's default compiler is too old for
# this source, so a newer one beside it is taken. This file is read before project().
function(yizhan_check_compiler result compiler)
  execute_process(COMMAND ${compiler} -dM -E -x c /dev/null OUTPUT_VARIABLE macros ERROR_QUIET)
  string(REGEX MATCH "__GNUC__ ([0-9]+)" ignored "${macros}")
  set(gcc "${CMAKE_MATCH_1}")
  string(REGEX MATCH "__clang_major__ ([0-9]+)" ignored "${macros}")
  set(clang "${CMAKE_MATCH_1}")
  if(NOT gcc GREATER_EQUAL 16 AND NOT clang GREATER_EQUAL 22)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()

if(NOT DEFINED CMAKE_C_COMPILER AND NOT DEFINED ENV{CC} AND NOT DEFINED CMAKE_TOOLCHAIN_FILE)
  find_program(new_compiler NAMES cc gcc-16 clang-22 clang VALIDATOR yizhan_check_compiler NO_CACHE)
  if(new_compiler)
    set(CMAKE_C_COMPILER ${new_compiler} CACHE FILEPATH "the C compiler")
  endif()
endif()
