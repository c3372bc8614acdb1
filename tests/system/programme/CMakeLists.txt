# The offices' programmes on the demo content, one script each; kiosk-config/README.md lists them.
file(GLOB scripts CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.script)
set(play ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/play.py)
# These run optimised, because programme_renamed plays the same scripts, outside CI with sanitizers.
foreach(script ${scripts})
  get_filename_component(name ${script} NAME_WE)
  add_test(NAME programme.${name} COMMAND ${play} ${YIZHAN_OPTIMISED} ${script})
  yizhan_extra_tests(programme.${name})
endforeach()
# Those that go through ledgers, whose ways the walks do not know.
foreach(script ${scripts})
  file(STRINGS ${script} ledgers REGEX "staff.ledgers")
  if(ledgers)
    list(APPEND walked ${script})
  endif()
endforeach()
add_test(NAME programme_walked
  COMMAND ${play} ${YIZHAN_JOURNEYS} --walk=${YIZHAN_OPTIMISED}/walk ${walked})
add_test(NAME programme_renamed
  COMMAND ${play} ${YIZHAN_JOURNEYS} --renamed ${scripts})
yizhan_long_tests(programme_renamed)
yizhan_extra_tests(programme_walked)
yizhan_test_seconds(70 programme_walked programme_renamed)
