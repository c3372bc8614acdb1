yizhan_test(test_reach SOURCES test_reach.c LINKS store_fixture)
yizhan_test(test_ladder SOURCES test_ladder.c stage.c LINKS store_fixture)
yizhan_test(test_ladder_clock SOURCES test_ladder_clock.c stage.c LINKS store_fixture)
yizhan_test(test_staff_news SOURCES test_staff_news.c stage.c LINKS store_fixture)
