add_executable(queue_messages queue_messages.c)
target_link_libraries(queue_messages PRIVATE flags ctl)
add_dependencies(optimised-for-tests queue_messages)

add_test(NAME hub_sender
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_sender.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(hub_sender PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(hub_sender)
yizhan_test_seconds(20 hub_sender)
yizhan_long_programs(queue_messages)
