# Every errand of the example content as text. The walk's own code fills in the forms.
add_executable(yizhan-transcripts main.c errands.c errands_tickets.c paper.c visitor.c ../walk/walk_forms.c)
target_link_libraries(yizhan-transcripts PRIVATE flags screens_world)
add_test(NAME transcripts COMMAND ${YIZHAN_OPTIMISED}/yizhan-transcripts ${PROJECT_SOURCE_DIR}/kiosk-config
  ${CMAKE_CURRENT_BINARY_DIR}/written)
yizhan_extra_tests(transcripts)
yizhan_test_seconds(15 transcripts)
yizhan_long_programs(yizhan-transcripts)
