/* Reads the rows of a pasted spreadsheet, whose cells are separated by tabs, by the headings of its
 * columns. */
#ifndef FEATURES_SIGNUPS_CELLS_H
#define FEATURES_SIGNUPS_CELLS_H

#include "features/signups/meaning.h"

/* Returns whether this line holds the column headings, of which one must be for names. */
bool signup_cells_are_heads(const char *line, struct arena *arena);
/* Reads one row as a sign-up, by the headings in `heads`. Returns false if the row is empty apart
 * from its serial number. */
bool signup_cells_read(const char *heads, const char *row, const struct signup_format *format,
                       struct arena *arena, struct signup *out);

#endif
