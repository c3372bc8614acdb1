yizhan_test(test_public_confirm SOURCES test_confirm.c LINKS store_fixture public_phone)

foreach(name IN ITEMS pages browser look rush)
  add_test(NAME phone_station_${name} COMMAND ${Python3_EXECUTABLE} -B test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(phone_station_${name} PROPERTIES
    ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(phone_station_${name})
  yizhan_test_seconds(20 phone_station_${name})
endforeach()
yizhan_long_tests(test_public_confirm)

yizhan_sample(phone_station_pages every_link_leads_to_a_page booking
  nothing_is_offered_until_the_operator_turns_it_on)

# In CI, phone_station_pages covers these pages without a browser, so this test is marked as an
# extra one.
yizhan_extra_tests(phone_station_browser)
