/* Tracks the clashes between a draft's edits and other people's changes to the same content. */
#ifndef FEATURES_STUDIO_CLASHES_H
#define FEATURES_STUDIO_CLASHES_H

#include "core/content/diff/edit_merge.h"

/* Returns the edits in `unfit` that conflict with other people's changes, keeping the last one for
 * each edited value. A conflict is dropped if the draft edits the same value again later, unless
 * the value is a list, where the later edit may concern another entry. */
json_t *clashes_list(const json_t *unfit, const json_t *draft);
/* Appends to `edits` the clashes that remain open. A clash is resolved when the change from
 * `before` to `after` sets its value again. */
void clashes_add_undecided(const json_t *clashes, const json_t *before, const json_t *after,
                           json_t *edits);
/* Returns whether some of the draft's edits are already in the published content `in_force`. Such
 * edits drop out of the draft, even if the draft has an end date. */
bool clashes_has_published(const json_t *draft, const json_t *in_force);

#endif
