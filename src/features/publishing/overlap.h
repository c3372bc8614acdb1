/* Reconciles publications that edit the same value, when one of them begins or ends. If `store` is
 * not NULL, the publication rows that change are written. */
#ifndef FEATURES_PUBLISHING_OVERLAP_H
#define FEATURES_PUBLISHING_OVERLAP_H

#include "core/content/diff/edit_merge.h"
#include "features/publishing/publication_row.h"

/* For each applied edit in `done` that changes a list of dates or a week's hours, records what the
 * author asked for (`asked`). Two publications may close a room on the same date, which must stay
 * closed until both have ended. */
void overlap_remember_dates(json_t *done, const json_t *asked);
/* Removes the ending publication's changes from the edits of those that began after it, so that
 * their own ends do not bring the changes back. Returns the edits that undo the publication in
 * today's content. `merges` has one element for each of its edits, and gets flags such as whether
 * it conflicted. */
json_t *overlap_unwind(struct store *store, const struct publication_row *ending,
                       struct publication_rows others, struct merge *merges);
/* Returns the edits that the end of this publication still undoes, which the caller owns. The end
 * leaves alone a programme that a later publication has stopped or restarted. */
json_t *overlap_drop_overtaken(const struct publication_row *row, struct publication_rows others);
/* Returns the publication in force that began first after `revision`, or NULL. */
const struct publication_row *overlap_find_next(const struct publication_row *row,
                                                struct publication_rows others, int64_t revision);
/* Makes the later of two decisions win. `turned` is a publication that has just begun or ended,
 * making the changes in `done`. A planned publication that was made after it gets those changes as
 * its new base, and will replace them instead of conflicting with them. Unless `rebases_all`, one
 * that begins after the end of `turned` keeps its base, because it would otherwise lose, at that
 * end, the changes that both make. */
void overlap_rebase_plans(struct store *store, const struct publication_row *turned,
                          struct publication_rows others, const json_t *done, bool rebases_all);

#endif
