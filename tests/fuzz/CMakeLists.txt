# Fuzz targets: each fuzz_NAME.c here defines LLVMFuzzerTestOneInput and names the libraries it needs
# in a line of its own, "/* Links: domain base */". Seeds, if any, are files in seeds/NAME/.
# With clang and -DYIZHAN_FUZZ=ON each becomes a libFuzzer program that ctest runs for
# YIZHAN_FUZZ_S seconds. Otherwise it is linked with replay.c, which tries the seeds and some
# thousand variations of them, the same ones every time; the short test takes one in twelve.
option(YIZHAN_FUZZ "libFuzzer programs (clang only)" OFF)
set(YIZHAN_FUZZ_S 5 CACHE STRING "seconds for each fuzzer")

if(YIZHAN_FUZZ)
  if(NOT CMAKE_C_COMPILER_ID MATCHES "Clang")
    message(FATAL_ERROR "YIZHAN_FUZZ needs clang: configure with CC=clang-22")
  endif()
  # On the interface of every library, so that the fuzzer sees which of their branches it reached.
  target_compile_options(flags INTERFACE
    -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all)
  target_link_options(flags INTERFACE -fsanitize=address,undefined)
endif()

file(GLOB sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} fuzz_*.c)
foreach(source ${sources})
  string(REGEX REPLACE "^fuzz_(.*)\\.c$" "\\1" name ${source})
  file(STRINGS ${source} links REGEX "^/\\* Links: .* \\*/$" LIMIT_COUNT 1)
  if(NOT links)
    message(FATAL_ERROR "${source}: no line \"/* Links: LIBRARY … */\"")
  endif()
  string(REGEX REPLACE "^/\\* Links: (.*) \\*/$" "\\1" links "${links}")
  separate_arguments(links)
  set(seeds ${CMAKE_CURRENT_SOURCE_DIR}/seeds/${name})
  file(GLOB seed_files ${seeds}/*)

  if(YIZHAN_FUZZ)
    add_executable(fuzz_${name} ${source})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
    set(found ${CMAKE_CURRENT_BINARY_DIR}/found/${name})
    file(MAKE_DIRECTORY ${found})
    if(NOT seed_files)
      set(seeds)
    endif()
    add_test(NAME fuzz_${name} COMMAND fuzz_${name} -max_total_time=${YIZHAN_FUZZ_S}
      -timeout=10 -rss_limit_mb=1024 -print_final_stats=1 ${found} ${seeds})
  else()
    add_executable(fuzz_${name} ${source} replay.c)
    add_test(NAME fuzz_${name} COMMAND fuzz_${name} --every 12 ${seed_files})
    add_test(NAME fuzz_${name}_long COMMAND fuzz_${name} ${seed_files})
    yizhan_sanitized_tests(fuzz_${name})
    yizhan_extra_tests(fuzz_${name}_long)
    yizhan_test_seconds(10 fuzz_${name}_long)
  endif()
  target_include_directories(fuzz_${name} PRIVATE ${PROJECT_SOURCE_DIR}/src)
  target_link_libraries(fuzz_${name} PRIVATE flags service ${links})
endforeach()

# The staff web page of a real hub; `./yizhan fuzz` runs it for longer.
add_test(NAME fuzz_staff_pages COMMAND ${Python3_EXECUTABLE} -B
  ${CMAKE_CURRENT_SOURCE_DIR}/staff_pages.py --seed 1 --seeds 1 --steps 200 --residents 60)
set_tests_properties(fuzz_staff_pages PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_OPTIMISED}")
yizhan_long_tests(fuzz_staff_pages)
