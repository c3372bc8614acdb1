/* The account of a sheet of people records which cells were understood whole and which were named
 * to the clerk. sheet_rest.c names every cell that is in neither state, so a reader that forgets a
 * cell causes a remark and not a silent loss. Remarks that are alike become one line. */
#ifndef FEATURES_RESIDENTS_IMPORT_ACCOUNT_H
#define FEATURES_RESIDENTS_IMPORT_ACCOUNT_H

#include "features/residents/import/sheet.h"

/* A plan with more remarks than this is refused as too large. */
enum { IMPORT_REMARKS_MOST = 150000 };

enum mark {
    MARK_UNDERSTOOD = 1,
    MARK_NAMED = 2, /* a remark or a mistake is about its text */
    MARK_ENTRY = 4, /* it lies in a row of people */
    MARK_TITLE = 8, /* it was read as a title, or lies in a line of totals */
};

/* Sets import->account. */
void account_open(struct import *import, const struct sheet *sheet);
/* Puts the remarks into the plan. Returns for each row why it is doubtful, or NULL. */
const char **account_close(struct import *import, size_t entries);

/* These take a column of the sheet. Without an account, or outside the sheet, they do nothing. */
void account_mark(struct import *import, size_t row, int column, enum mark mark);
bool account_has(const struct import *import, size_t row, int column, unsigned marks);
void account_remark(struct import *import, size_t row, int column, enum msg remark);

/* Whether a text was already found harmless in this column, which saves reading it again. */
bool account_recalls(const struct import *import, uint64_t key);
void account_remember(struct import *import, uint64_t key);

#endif
