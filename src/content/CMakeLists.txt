# The names of the icons there are, so that the checker can tell a misspelt one.
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/icons/*.svg)
list(SORT icons)
set(CONTENT_ICONS "")
foreach(icon ${icons})
  get_filename_component(name ${icon} NAME_WE)
  string(APPEND CONTENT_ICONS "    \"${name}\",\n")
endforeach()
configure_file(icons.c.in ${CMAKE_CURRENT_BINARY_DIR}/icons.c @ONLY)

yizhan_library(content
  SOURCES content.c finish.c folder.c meant.c notes.c rhythm.c rules_bookable.c rules_calendar.c rules_face.c rules_lend.c
    keys.c objects.c rules_icon.c rules_menu.c rules_plan.c rules_reading.c
    rules_request.c rules_sound.c rules_staff.c rules_surprise.c schema.c schema_bookable.c
    section.c value.c walk.c whole.c
    schema_alarm.c schema_care.c schema_wall.c schema_matching.c schema_teams.c schema_roster.c schema_people.c
    schema_figures.c
    ${CMAKE_CURRENT_BINARY_DIR}/icons.c
  LINKS picture speech typed lang domain base PkgConfig::JANSSON)
