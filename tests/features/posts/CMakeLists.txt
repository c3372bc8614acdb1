yizhan_test(test_posts SOURCES test_posts.c ../escalation/stage.c LINKS store_fixture)
yizhan_long_tests(test_posts)
