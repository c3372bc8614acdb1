yizhan_test(test_messaging SOURCES test_messaging.c LINKS messaging)
yizhan_test(test_messaging_answers SOURCES test_messaging_answers.c LINKS messaging)

add_executable(send_message send_message.c)
target_link_libraries(send_message PRIVATE flags transport core)
add_test(NAME test_transport
  COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/test_transport.py)
set_tests_properties(test_transport PROPERTIES
  ENVIRONMENT "SEND_MESSAGE=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/send_message")
