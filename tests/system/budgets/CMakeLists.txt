yizhan_test(test_budgets
  SOURCES test_budgets.c drawing.c pages.c steps.c ${PROJECT_SOURCE_DIR}/tests/hub/web/browser.c
  LINKS life screens_world hub)
yizhan_long_tests(test_budgets)
yizhan_test_seconds(15 test_budgets)
