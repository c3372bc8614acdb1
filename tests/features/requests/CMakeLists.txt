yizhan_test(test_requests SOURCES test_requests.c LINKS store_fixture)
