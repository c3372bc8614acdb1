yizhan_test(test_wall SOURCES test_wall.c LINKS store_fixture)
yizhan_test(test_wall_following SOURCES test_following.c street.c LINKS store_fixture)
yizhan_test(test_wall_pairs SOURCES test_pairs.c street.c LINKS store_fixture)
yizhan_long_tests(test_wall_pairs)
add_test(NAME wall_pairs_all COMMAND ${YIZHAN_JOURNEYS}/test_wall_pairs --all)
yizhan_extra_tests(wall_pairs_all)

yizhan_long_tests(test_wall_following)
