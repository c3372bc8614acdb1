yizhan_test(test_months SOURCES test_months.c LINKS features)
yizhan_test(test_figure_files SOURCES test_figure_files.c LINKS service)
