yizhan_test(test_months SOURCES test_months.c LINKS features)
yizhan_test(test_figure_files SOURCES test_figure_files.c LINKS service)
yizhan_test(test_figure_history SOURCES test_history.c LINKS store_fixture)
