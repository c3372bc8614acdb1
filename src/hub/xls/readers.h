/* The two kinds of file that offices call .xls. */
#ifndef HUB_XLS_READERS_H
#define HUB_XLS_READERS_H

#include "core/spreadsheet/gather.h"

void excel97_read(struct gather *gather, const void *bytes, size_t len, struct workbook *book);
/* The text is UTF-8, and ends with a NUL. */
void web_page_read(struct gather *gather, const char *text, size_t len, struct workbook *book);

#endif
