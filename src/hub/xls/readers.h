/* The readers for the two kinds of file that offices call .xls: Excel 97 workbooks and HTML
 * tables. */
#ifndef HUB_XLS_READERS_H
#define HUB_XLS_READERS_H

#include "core/spreadsheet/gather.h"

void excel97_read(struct gather *gather, const void *bytes, size_t len, struct workbook *book);
/* Reads the tables of an HTML page. The text must be UTF-8, and end with a NUL. */
void web_page_read(struct gather *gather, const char *text, size_t len, struct workbook *book);

#endif
