/* Applies edits to content that others have changed since the edits were made (merge.h). Drafts,
 * publications and updates all use this. edit_fit and edit_apply compare and replace whole values
 * instead, as the ops of earlier releases must. */
#ifndef CORE_CONTENT_DIFF_EDIT_MERGE_H
#define CORE_CONTENT_DIFF_EDIT_MERGE_H

#include "core/content/diff/edit.h"
#include "core/content/diff/merge.h"

/* Returns the value that the edit makes of `current`. The caller owns it. */
json_t *edit_merge_value(struct merge *merge, const struct edit *edit, const json_t *current);
/* Merges the edit into the copy. After EDIT_CLASHES the rule has decided the parts that clash, and
 * the other parts are applied. */
enum edit_fit edit_merge(struct merge *merge, json_t *copy, const struct edit *edit);
/* Returns whether the copy has all that the edit changes, whatever else has changed around it. */
bool edit_is_merged(const json_t *copy, const struct edit *edit);
/* Applies the edits that have no clash, and returns the others for a person to decide. */
json_t *edits_merge(json_t *copy, const json_t *edits);

/* The first places of a menu are large, so a move also changes sizes. Returns whether this edit is
 * such a change and must be skipped, because the menu in `before` has another order by now. Merging
 * the move then works the sizes out again. */
bool edit_is_stale_size(const json_t *before, const json_t *edits, const struct edit *edit);
/* Whether the edit decides when or where sessions take place. */
bool edit_is_of_timetable(const struct edit *edit);
/* Whether it changes a list of single dates or holidays. */
bool edit_is_of_dates(const struct edit *edit);

#endif
