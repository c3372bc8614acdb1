foreach(subject checkpoint clocks disputes feed files growth journal ops repair results stations time timers)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS store_fixture)
endforeach()

# General tests, which play scripts of ops of every feature.
add_library(op_script STATIC op_script.c sqlite_pool.c twins.c)
target_link_libraries(op_script PRIVATE flags PUBLIC store_fixture)
foreach(subject ended_account erasure periods)
  yizhan_test(test_${subject} SOURCES test_${subject}.c LINKS op_script)
endforeach()
yizhan_test(test_undo SOURCES test_undo.c LINKS op_script)

add_executable(make_store make_store.c)
target_link_libraries(make_store PRIVATE flags store_fixture)

add_test(NAME test_sql COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_sql.py
  $<TARGET_FILE:make_store> ${PROJECT_SOURCE_DIR}/src)
yizhan_long_tests(test_erasure test_files test_growth test_journal test_ops test_repair test_undo)
yizhan_long_tests(test_sql test_ended_account test_time test_periods)
yizhan_long_tests(test_feed)
