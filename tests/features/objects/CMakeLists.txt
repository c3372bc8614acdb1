add_library(objects_fixture STATIC office.c)
target_link_libraries(objects_fixture PRIVATE flags PUBLIC studio_fixture)

foreach(test affected building_labels edits groups rights retiring)
  yizhan_test(test_objects_${test} SOURCES test_${test}.c LINKS objects_fixture)
endforeach()
yizhan_test(test_objects_one_station SOURCES test_one_station.c LINKS objects_fixture public_phone)
yizhan_test(test_objects_untouched SOURCES test_untouched.c LINKS objects_fixture)
yizhan_test(test_objects_random
  SOURCES test_random.c invent.c ../../system/sim/rng.c LINKS objects_fixture)
yizhan_test_seconds(18 test_objects_random)
yizhan_long_tests(test_objects_affected test_objects_one_station
  test_objects_edits test_objects_random test_objects_retiring test_objects_rights)
yizhan_test(test_objects_facts SOURCES test_facts.c LINKS objects_fixture)
yizhan_long_tests(test_objects_facts test_objects_groups)
yizhan_long_tests(test_objects_untouched test_objects_building_labels)
