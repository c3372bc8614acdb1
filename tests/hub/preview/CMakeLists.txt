yizhan_test(test_previews SOURCES test_previews.c LINKS store_fixture hub)
