add_library(moves_walk STATIC walk.c press.c compare.c ../../hub/web/browser.c)
target_link_libraries(moves_walk PRIVATE flags PUBLIC store_fixture public_phone)

yizhan_test(test_request_moves REPEATS SOURCES test_request_moves.c LINKS moves_walk)
yizhan_long_tests(test_request_moves)
# There is one test for each of its starts.
foreach(start RANGE 10)
  add_test(NAME request_moves_all_${start} COMMAND test_request_moves all ${start})
  yizhan_extra_tests(request_moves_all_${start})
endforeach()

yizhan_test(test_wall_moves SOURCES test_wall_moves.c LINKS moves_walk)
yizhan_long_tests(test_wall_moves)
