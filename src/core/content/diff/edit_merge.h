/* Applies edits to content that others have changed since the edits were made (merge.h). Drafts,
 * publications and content updates all use this. edit_fit and edit_apply compare and replace whole
 * values instead, which is how ops stored by older software versions must still be replayed. */
#ifndef CORE_CONTENT_DIFF_EDIT_MERGE_H
#define CORE_CONTENT_DIFF_EDIT_MERGE_H

#include "core/content/diff/edit.h"
#include "core/content/diff/merge.h"

/* Returns the value that results from merging the edit into `current`. The caller owns it. */
json_t *edit_merge_value(struct merge *merge, const struct edit *edit, const json_t *current);
/* Merges the edit into the working copy. If the result is EDIT_CLASHES, the rule in `merge` has
 * decided the conflicting parts, and the other parts are applied. */
enum edit_fit edit_merge(struct merge *merge, json_t *copy, const struct edit *edit);
/* Returns whether the working copy already has every change of the edit, whatever else has changed
 * around it. */
bool edit_is_merged(const json_t *copy, const struct edit *edit);
/* Applies the edits that have no conflict, and returns the conflicting ones for a person to
 * decide. */
json_t *edits_merge(json_t *copy, const json_t *edits);

/* Returns whether this edit is an outdated change of a tile's size, and must be skipped. The first
 * tiles of a menu are large, so moving a tile also changes sizes. Such a change is outdated if the
 * menu in `before` has another order by now, and merging the move then works the sizes out
 * again. */
bool edit_is_stale_size(const json_t *before, const json_t *edits, const struct edit *edit);
/* Whether the edit decides when or where sessions take place. */
bool edit_is_of_timetable(const struct edit *edit);
/* Returns whether the edit changes a list of single dates or holidays. */
bool edit_is_of_dates(const struct edit *edit);

#endif
