yizhan_test(test_outbox SOURCES test_outbox.c post_office.c LINKS store_fixture)
yizhan_test(test_health SOURCES test_health.c post_office.c LINKS store_fixture)
yizhan_test(test_withdrawn SOURCES test_withdrawn.c post_office.c LINKS store_fixture)
yizhan_test(test_webhook SOURCES test_webhook.c post_office.c LINKS store_fixture)

add_test(NAME counter_channels
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_channels.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(counter_channels PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(counter_channels)
yizhan_test_seconds(20 counter_channels)

yizhan_sample(counter_channels a_failed_event_is_sent_again the_pages)

yizhan_long_tests(test_outbox)
