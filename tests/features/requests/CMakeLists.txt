yizhan_test(test_requests SOURCES test_requests.c LINKS store_fixture)
yizhan_test(test_release SOURCES test_release.c LINKS store_fixture)
yizhan_test(test_request_terms SOURCES test_request_terms.c LINKS store_fixture)
yizhan_test(test_typed_words SOURCES test_typed_words.c LINKS store_fixture)
