yizhan_test(test_setup_facts SOURCES test_facts.c LINKS store_fixture)
yizhan_long_tests(test_setup_facts)
yizhan_test(test_setup_nearby SOURCES test_nearby.c LINKS store_fixture)
yizhan_test(test_setup_installer SOURCES test_installer.c LINKS store_fixture)
yizhan_test(test_setup_station SOURCES test_station.c LINKS store_fixture)
yizhan_long_tests(test_setup_installer test_setup_station)

yizhan_test(test_setup_stopping SOURCES test_stopping.c LINKS store_fixture)
add_test(NAME setup_stopping_all COMMAND ${YIZHAN_JOURNEYS}/test_setup_stopping all
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
yizhan_long_tests(test_setup_stopping)
yizhan_extra_tests(setup_stopping_all)
