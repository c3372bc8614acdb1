yizhan_test(test_months SOURCES test_months.c LINKS figures)
yizhan_test(test_figure_files SOURCES test_figure_files.c LINKS content)
