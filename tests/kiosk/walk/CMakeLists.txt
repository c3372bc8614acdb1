# Walks through the whole terminal without a window, with the real fonts, and looks at every screen:
# WIDTH:HEIGHT:TENTHS_OF_INCH:language:type:theme:reach. Every panel is walked with every language,
# type and theme; reach mode and the 32 inches in those that differ most; three small panels in the light theme.
add_executable(walk walk.c walk_alarm.c walk_help.c walk_look.c walk_light.c walk_flows.c walk_forms.c walk_groups.c walk_lone.c walk_lend.c walk_reach.c walk_riders.c
  walk_ring.c walk_room.c walk_staff.c walk_studio.c walk_transcript.c walk_visit.c)
target_link_libraries(walk PRIVATE flags screens_world m)
set(walks
    tall_low:1080:1920:320:zh:normal:contrast:low low_en:1080:1920:215:en:normal:light:low
    low_large:1080:1920:215:zh:large:light:low tall_low_large_en:1080:1920:320:en:large:contrast:low
    wide_en:1920:1080:320:en:normal:contrast:high wide_large_en:1920:1080:320:en:large:light:high)
foreach(panel 1280:1024:170 1024:768:150 1024:600:101)
  string(REGEX REPLACE "^([0-9]+):([0-9]+):.*" "\\1x\\2" name "${panel}")
  foreach(look zh:normal zh:large en:normal en:large)
    string(REPLACE ":" "_" suffix "${look}")
    list(APPEND walks "${name}_${suffix}:${panel}:${look}:light:high")
  endforeach()
  # CI checks only a sample of their screens.
  string(REPLACE ":" ";" size "${panel}")
  add_test(NAME walk_${name}_sample COMMAND ${CMAKE_COMMAND} -E env
    WALK_SCRIPT=${CMAKE_CURRENT_SOURCE_DIR}/keyboards.script ${YIZHAN_JOURNEYS}/walk
    ${PROJECT_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/icons.bin ${size} zh normal light high)
  yizhan_long_tests(walk_${name}_sample)
endforeach()
foreach(panel portrait:1080:1920:215 landscape:1920:1080:215 small:1366:768:156)
  string(REPLACE ":" ";" parts "${panel}")
  list(GET parts 0 name)
  foreach(lang zh en)
    foreach(type normal large)
      foreach(theme light contrast)
        string(REGEX REPLACE "^${name}:" "" size "${panel}")
        list(APPEND walks "${name}_${lang}_${type}_${theme}:${size}:${lang}:${type}:${theme}:high")
      endforeach()
    endforeach()
  endforeach()
endforeach()
# These have both ways to stand, both languages, sizes, themes and reaches between them; the others
# run without sanitizers.
set(sanitized_walks portrait_zh_normal_light landscape_en_large_contrast low_large small_zh_normal_contrast)
foreach(walk ${walks})
  string(REPLACE ":" ";" parts "${walk}")
  list(POP_FRONT parts name)
  set(program ${YIZHAN_OPTIMISED}/walk)
  set(seconds 10)
  if(name IN_LIST sanitized_walks)
    set(program ${YIZHAN_JOURNEYS}/walk)
    set(seconds 35)
  endif()
  add_test(NAME walk_${name}
    COMMAND ${program} ${PROJECT_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/icons.bin ${parts})
  yizhan_test_seconds(${seconds} walk_${name})
  if(name STREQUAL portrait_zh_normal_light)
    yizhan_long_tests(walk_${name})
  else()
    yizhan_extra_tests(walk_${name})
  endif()
endforeach()
yizhan_long_programs(walk)
