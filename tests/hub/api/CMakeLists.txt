yizhan_test(test_api_description SOURCES test_description.c LINKS hub)

add_test(NAME hub_api COMMAND ${Python3_EXECUTABLE} -B test_api.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(hub_api PROPERTIES ENVIRONMENT "YIZHAN_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}")
yizhan_long_tests(hub_api)
yizhan_test_seconds(15 hub_api)

yizhan_sample(hub_api all_answers_fit_the_description a_clerks_note_reaches_only_the_system_that_it_is_for
  keys_are_shown_once the_example_brings_a_request_back_settled)
