/* Draws a description's table of opening hours in a screen's column. */
#ifndef KIOSK_LAYOUT_DAYS_TABLE_H
#define KIOSK_LAYOUT_DAYS_TABLE_H

#include "kiosk/layout/chrome.h"
#include "service/describe/description.h"

/* Draws the table. The first of the lines is its heading row. */
void days_table_put(struct column *column, const struct description_line *lines, size_t n);

#endif
