/* Keeps account of which cells of an imported sheet of people were fully understood, and which were
 * reported to the clerk. sheet_rest.c reports every cell that is in neither state, so code that
 * forgets a cell causes a remark and not a silent loss. Remarks that are alike become one line. */
#ifndef FEATURES_RESIDENTS_IMPORT_ACCOUNT_H
#define FEATURES_RESIDENTS_IMPORT_ACCOUNT_H

#include "features/residents/import/sheet.h"

/* An import that would show the clerk more remarks than this is refused as too large. */
enum { IMPORT_REMARKS_MOST = 150000 };

enum mark {
    MARK_UNDERSTOOD = 1,
    MARK_NAMED = 2, /* a remark or a mistake was reported about the cell's text */
    MARK_ENTRY = 4, /* the cell is in a row that lists people */
    MARK_TITLE = 8, /* the cell was read as a title, or is in a row of totals */
};

/* Begins tracking which cells of this sheet have been understood or reported, in
 * import->account. */
void account_open(struct import *import, const struct sheet *sheet);
/* Ends the tracking of a sheet's cells, and adds its remarks to the import's plan. Returns, for
 * each row, why it is doubtful, or NULL. */
const char **account_close(struct import *import, size_t entries);

/* These functions take a row and column of the sheet. They do nothing outside account_open and
 * account_close, or if the cell is outside the sheet. */
void account_mark(struct import *import, size_t row, int column, enum mark mark);
bool account_has(const struct import *import, size_t row, int column, unsigned marks);
void account_remark(struct import *import, size_t row, int column, enum msg remark);

/* Returns whether account_remember has noted this `key`, the hash of a text that was found harmless
 * in a column. That saves checking the text again. */
bool account_recalls(const struct import *import, uint64_t key);
void account_remember(struct import *import, uint64_t key);

#endif
