/* Cleans up and compares the cell texts of a spreadsheet in which a government office lists its
 * services. */
#ifndef FEATURES_ERRANDS_CELLS_H
#define FEATURES_ERRANDS_CELLS_H

#include "base/arena.h"

/* Returns the text in one line, without the blanks that only spread Chinese characters out. */
const char *errand_cell_join(const char *text, struct arena *arena);
/* Returns the text for comparing: without blanks, in lower case, and with full-width signs made
 * half-width. */
const char *errand_cell_fold(const char *text, struct arena *arena);
/* Like errand_cell_fold, but keeps blanks and line breaks. */
const char *errand_cell_narrow(const char *text, struct arena *arena);
/* Returns text that a user entered, without empty lines and without blanks at the ends of its
 * lines. */
const char *errand_cell_tidy(const char *text, bool has_lines, struct arena *arena);
/* Whether the text is empty, a dash or another mark for "not stated". */
bool errand_cell_is_unstated(const char *text, struct arena *arena);
/* Returns a hash of the text as eight hexadecimal digits. */
const char *errand_cell_digest(const char *text, struct arena *arena);
/* Returns the required documents that a cell lists, one a line and without their numbering. */
const char *errand_cell_split_papers(const char *text, struct arena *arena);
/* Numbers the documents again for an exported list. This is the inverse of
 * errand_cell_split_papers. */
const char *errand_cell_number_papers(const char *lines, struct arena *arena);
/* Returns the start of a long text in one line, for a message. */
const char *errand_cell_quote(const char *text, struct arena *arena);
/* Adds a line to a text, unless it is empty or the text has it already. The text may be NULL. */
const char *errand_cell_append(const char *text, const char *line, struct arena *arena);

#endif
