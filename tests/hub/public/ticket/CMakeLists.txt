add_library(public_phone STATIC phone.c)
target_include_directories(public_phone PUBLIC ${PROJECT_SOURCE_DIR}/src ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(public_phone PRIVATE flags PUBLIC hub)

yizhan_test(test_public_frame SOURCES test_frame.c LINKS store_fixture public_phone)
yizhan_test(test_public_arrival SOURCES test_arrival.c LINKS store_fixture public_phone)
yizhan_test(test_public_refused SOURCES test_refused.c ../../../features/wall/street.c
  LINKS store_fixture public_phone)
yizhan_test(test_public_ticket SOURCES test_ticket.c
  LINKS web_browser store_fixture public_phone)
yizhan_test(test_public_removal SOURCES test_removal.c
  LINKS web_browser store_fixture public_phone)

add_test(NAME public_ticket_browser
  COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_browser.py
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(public_ticket_browser PROPERTIES
  ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
yizhan_long_tests(public_ticket_browser)
yizhan_test_seconds(30 public_ticket_browser)
