yizhan_test(test_ctl SOURCES test_ctl.c ../hub/process.c ../hub/client.c LINKS core)
add_dependencies(test_ctl yizhan-hub yizhanctl)
target_compile_definitions(test_ctl PRIVATE
  HUB="$<TARGET_FILE:yizhan-hub>" CTL="$<TARGET_FILE:yizhanctl>")
yizhan_long_tests(test_ctl)
yizhan_test_seconds(14 test_ctl)

add_test(NAME ctl_help COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_help.py)
set_tests_properties(ctl_help PROPERTIES ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(ctl_help)

foreach(name setup doctor next_steps remedies offsite sealed replaced_code download missing_disk doubted_clock s3 kept published health health_messages alert_rules chinese)
  add_test(NAME ctl_${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
  set_tests_properties(ctl_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(ctl_${name})
endforeach()
yizhan_extra_tests(ctl_s3)

add_test(NAME ctl_restore
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_restore.py BothEngines Sqlite)
set_tests_properties(ctl_restore PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(ctl_restore)

yizhan_sample(ctl_restore a_lost_machine_costs_only_what_was_not_sent
  everybody_learns_of_a_loss_and_of_what_to_do a_damaged_journal_is_set_aside_and_written_anew
  the_kiosks_after_a_lost_machine accounts_wait_even_if_only_seconds_may_be_missing)
yizhan_sample(ctl_offsite the_copy_opens_and_only_expired_ones_go)
