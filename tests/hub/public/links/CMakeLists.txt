yizhan_test(test_passed_link SOURCES test_passed_link.c LINKS hub)
yizhan_test(test_refusal_page SOURCES test_refusal_page.c ../../client.c LINKS hub)

foreach(name IN ITEMS links forms)
  add_test(NAME phone_${name} COMMAND ${Python3_EXECUTABLE} -B test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(phone_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(phone_${name})
  yizhan_test_seconds(20 phone_${name})
endforeach()

yizhan_sample(phone_links with_a_path the_link_of_an_alarm)
