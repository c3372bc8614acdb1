foreach(name IN ITEMS navigation warnings check_ins)
  yizhan_test(test_today_${name} SOURCES test_${name}.c scene.c ../editor/bench.c ../editor/filled.c
  LINKS web_browser store_fixture hub)
endforeach()
yizhan_long_tests(test_today_navigation)
yizhan_long_tests(test_today_warnings test_today_check_ins)
