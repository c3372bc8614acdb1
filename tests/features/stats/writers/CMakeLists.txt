set(here ${CMAKE_CURRENT_SOURCE_DIR})
# These tests need Debian's own Python, which has Debian's openpyxl.
add_test(NAME paper_files COMMAND ${Python3_EXECUTABLE} -B ${here}/test_files.py)
add_test(NAME counter_papers COMMAND ${Python3_EXECUTABLE} -B ${here}/test_browser.py)
yizhan_long_tests(paper_files counter_papers)
yizhan_test_seconds(15 paper_files counter_papers)
set_tests_properties(paper_files counter_papers PROPERTIES ENVIRONMENT
  "YIZHAN_BIN=${YIZHAN_JOURNEYS}")
add_test(NAME paper_pages COMMAND ${Python3_EXECUTABLE} -B
  ${PROJECT_SOURCE_DIR}/tests/system/programme/play.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${here}/papers.script)
yizhan_long_tests(paper_pages)
