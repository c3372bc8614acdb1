# What ctest gives to every test. It reads this file itself, each time it starts.
set(ENV{TZ} UTC)
set(ENV{LC_ALL} C.UTF-8)
set(ENV{PYTHONPATH} "${CMAKE_CURRENT_LIST_DIR}/support/harness:${CMAKE_CURRENT_LIST_DIR}")

# Databases are synced at every commit, for which a disk takes most of a test's time: their folders
# are in memory where there is plenty. TMPDIR set by whoever starts the tests counts.
if("$ENV{TMPDIR}" STREQUAL "" AND IS_DIRECTORY /dev/shm)
  execute_process(COMMAND df --output=avail /dev/shm OUTPUT_VARIABLE room ERROR_QUIET)
  string(REGEX MATCH "[0-9]+" room_kb "${room}")
  if(room_kb GREATER 1000000)
    set(ENV{TMPDIR} /dev/shm)
  endif()
endif()

# Freed memory is kept from use for the next 2 MB, not 256: cache misses cost more than the checks.
# The check of C++'s one-definition rule finds nothing in C, and it slows every start.
# A report names only the innermost calls of an allocation; ASAN_OPTIONS=malloc_context_size=30 names more.
set(ENV{ASAN_OPTIONS} "quarantine_size_mb=2:detect_odr_violation=0:malloc_context_size=8:$ENV{ASAN_OPTIONS}")
set(ENV{LSAN_OPTIONS}
  "print_suppressions=0:suppressions=\"${CMAKE_CURRENT_LIST_DIR}/support/lsan.supp\":$ENV{LSAN_OPTIONS}")
