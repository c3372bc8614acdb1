yizhan_test(test_alarm SOURCES test_alarm.c LINKS store_fixture)
yizhan_test(test_police_text SOURCES test_police_text.c LINKS store_fixture)
yizhan_test(test_alarm_presses SOURCES test_press.c ../../system/sim/rng.c LINKS store_fixture)
yizhan_long_tests(test_alarm_presses)

yizhan_test(test_life SOURCES test_life.c life_scene.c ../escalation/stage.c LINKS store_fixture)
yizhan_long_tests(test_life)

# The table of emergency cases runs on the example's content, and on each release's content, which
# tests/system/upgrade unpacks.
function(life_table name content stride)
  add_test(NAME ${name} COMMAND ${YIZHAN_OPTIMISED}/test_life ${content} ${stride}
    WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
  yizhan_long_tests(${name})
endfunction()
life_table(life_table kiosk-config 1)
file(GLOB releases CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/system/upgrade/*.tar.xz)
foreach(archive ${releases})
  get_filename_component(release ${archive} NAME_WE)
  set(content ${PROJECT_BINARY_DIR}/tests/system/upgrade/${release}/content)
  life_table(life_table_${release} ${content} 1)
endforeach()
