# One test script for each of the community offices' programmes, played on the demo content.
# kiosk-config/README.md lists the programmes.
file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.script)
set(play ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/play.py)
set(renamed --renamed=${CMAKE_CURRENT_BINARY_DIR}/renamed)
add_test(NAME programme_content COMMAND ${play} ${YIZHAN_JOURNEYS} ${renamed})
set_tests_properties(programme_content PROPERTIES FIXTURES_SETUP programme_content)
yizhan_long_tests(programme_content)
foreach(script ${scripts})
  get_filename_component(name ${script} NAME_WE)
  add_test(NAME programme.${name} COMMAND ${play} ${YIZHAN_JOURNEYS} ${renamed} ${script})
  set_tests_properties(programme.${name} PROPERTIES FIXTURES_REQUIRED programme_content)
  yizhan_long_tests(programme.${name})
endforeach()
# Selects the scripts that open the kiosk's staff pages (staff.ledgers). The layout checker `walk`
# is run on these, because it does not reach those pages by itself.
foreach(script ${scripts})
  file(STRINGS ${script} ledgers REGEX "staff.ledgers")
  if(ledgers)
    list(APPEND walked ${script})
  endif()
endforeach()
add_test(NAME programme_walked
  COMMAND ${play} ${YIZHAN_JOURNEYS} --walk=${YIZHAN_OPTIMISED}/walk ${walked})
yizhan_extra_tests(programme_walked)
yizhan_test_seconds(70 programme_walked)
