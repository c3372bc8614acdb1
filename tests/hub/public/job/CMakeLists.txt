foreach(name IN ITEMS page amend browser)
  add_test(NAME job_${name} COMMAND ${Python3_EXECUTABLE} -B test_${name}.py
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(job_${name} PROPERTIES ENVIRONMENT "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
  yizhan_long_tests(job_${name})
  yizhan_test_seconds(30 job_${name})
endforeach()

yizhan_sample(job_page opening the_contact the_steps)

# In CI, job_page covers the same actions without a browser, so this test is marked as an extra one.
yizhan_extra_tests(job_browser)
