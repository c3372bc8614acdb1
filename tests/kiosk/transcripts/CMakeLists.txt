# This program writes, as text, the screens that a visitor sees for each item of the example
# content. It fills in the forms with the code in tests/kiosk/walk.
add_executable(yizhan-transcripts main.c errands.c errands_tickets.c paper.c visitor.c ../walk/walk_forms.c)
target_link_libraries(yizhan-transcripts PRIVATE flags screens_world)
add_test(NAME transcripts COMMAND ${YIZHAN_OPTIMISED}/yizhan-transcripts ${PROJECT_SOURCE_DIR}/kiosk-config
  ${CMAKE_CURRENT_BINARY_DIR}/written)
yizhan_extra_tests(transcripts)
yizhan_test_seconds(15 transcripts)
yizhan_long_programs(yizhan-transcripts)
