/* What the format of a number in an xlsx says of its meaning: 36:30 is saved as 1.52, 100% as 1,
 * and a 3-5 that was taken for a date as 45356. */
#ifndef CORE_SPREADSHEET_SHOWN_H
#define CORE_SPREADSHEET_SHOWN_H

#include "core/spreadsheet/spreadsheet.h"

enum shown { SHOWN_PLAIN, SHOWN_DATE, SHOWN_TIME, SHOWN_PERCENT, SHOWN_TWO_PLACES };

/* Of the formats that a file names by their number alone. */
enum shown shown_by_id(int64_t id);
/* [h]:mm, yyyy-mm, 0.0% */
enum shown shown_by_code(const char *code);
/* A time or a percentage as the text that a CSV would have; a date with its mark. */
struct cell shown_cell(struct cell cell, enum shown shown, struct arena *arena);

#endif
