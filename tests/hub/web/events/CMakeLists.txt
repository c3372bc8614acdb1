# The icalendar module is installed only for Debian's own Python.
foreach(name IN ITEMS posters rooms calendar)
  add_test(NAME events_${name} COMMAND ${Python3_EXECUTABLE} -B test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(events_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(events_${name})
endforeach()
