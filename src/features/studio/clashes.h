/* Tracks the clashes between a draft's edits and other people's changes to the same content. */
#ifndef FEATURES_STUDIO_CLASHES_H
#define FEATURES_STUDIO_CLASHES_H

#include "core/content/diff/edit_merge.h"

/* Returns one clash for each thing, with what was wanted last. A later edit of the draft replaces a
 * clash, except in a list, where it may concern another entry. */
json_t *clashes_list(const json_t *unfit, const json_t *draft);
/* Appends the clashes that the step to `after` does not decide by setting their value anew. */
void clashes_add_undecided(const json_t *clashes, const json_t *before, const json_t *after,
                           json_t *edits);
/* Returns whether some of the draft is in force. Such edits leave it, whatever their last day. */
bool clashes_has_published(const json_t *draft, const json_t *in_force);

#endif
