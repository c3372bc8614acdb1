/* Keeps the edits of publications that concern the same value in step when one of them begins or
 * ends. With a store, the rows that change are written. */
#ifndef FEATURES_PUBLISHING_OVERLAP_H
#define FEATURES_PUBLISHING_OVERLAP_H

#include "core/content/diff/edit_merge.h"
#include "features/publishing/publication_row.h"

/* Two rows may close a room on the same date, which must stay closed until both have ended. So each
 * edit of dates in `done` remembers which dates were asked for, and so does a week that overlaps
 * another. */
void overlap_remember_dates(json_t *done, const json_t *asked);
/* Takes the ending row's changes out of the edits of the rows that began after it, so that their
 * own ends do not bring those changes back. Returns the edits that end the row in today's content.
 * `merges` has room for one merge for each of the row's edits, and gets their flags. */
json_t *overlap_unwind(struct store *store, const struct publication_row *ending,
                       struct publication_rows others, struct merge *merges);
/* Once a later row has stopped or restarted a programme, the end of this row leaves that programme
 * alone. Returns the edits that the end still undoes, which the caller owns. */
json_t *overlap_drop_overtaken(const struct publication_row *row, struct publication_rows others);
/* Returns the row in force that began first after that revision, or NULL. */
const struct publication_row *overlap_find_next(const struct publication_row *row,
                                                struct publication_rows others, int64_t revision);
/* The later of two decisions holds. So a planned row that was made after `turned` gets the changes
 * in `done` as its new base, and will replace them instead of clashing with them. Unless
 * `rebases_all`, a row that begins after the end of `turned` keeps its base: it would otherwise
 * lose, at that end, the changes that both make. */
void overlap_rebase_plans(struct store *store, const struct publication_row *turned,
                          struct publication_rows others, const json_t *done, bool rebases_all);

#endif
