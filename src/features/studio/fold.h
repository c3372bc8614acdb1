/* Collapses an update of the shipped content into one row in lists of edits. Such an update has
 * hundreds of edits, which the manager has already approved. The row links to the same page with
 * the full list. */
#ifndef FEATURES_STUDIO_FOLD_H
#define FEATURES_STUDIO_FOLD_H

#include "features/studio/maker.h"

/* Adds the summary row if there is an update to collapse. Returns a flag for each edit that says
 * whether to hide it. `edits` are those of the draft or of a publication. */
const bool *fold_put(struct maker *maker, const json_t *edits);

/* Returns whether the edit is only an automatic consequence of one in `edits`: a service changes
 * with its event, and an area (grid) with the estate that it is named after. The two edits are
 * listed and dropped as one. */
bool fold_is_echo(const json_t *copy, const json_t *edits, const struct edit *edit);

#endif
