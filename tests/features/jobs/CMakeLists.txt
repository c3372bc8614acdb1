yizhan_test(test_jobs SOURCES test_jobs.c LINKS store_fixture)
yizhan_long_tests(test_jobs)
