/* Folds an update of the shipped content into one row in lists of edits. Such an update has
 * hundreds of edits, on which the manager has decided already. The row leads to the same page with
 * the whole list. */
#ifndef FEATURES_STUDIO_FOLD_H
#define FEATURES_STUDIO_FOLD_H

#include "features/studio/maker.h"

/* Puts that row if there is something to fold. Returns for each edit whether the row stands for it.
 * The edits are those of the draft or of a publication. */
const bool *fold_put(struct maker *maker, const json_t *edits);

/* Whether the edit only repeats one of `edits`: a service follows its event, and a grid the estate
 * that it is named after. The two are listed and dropped as one. */
bool fold_is_echo(const json_t *copy, const json_t *edits, const struct edit *edit);

#endif
