yizhan_test(test_budgets
  SOURCES test_budgets.c drawing.c pages.c steps.c
  LINKS web_browser life screens_world hub)
yizhan_long_tests(test_budgets)
yizhan_test_seconds(15 test_budgets)
