/* Presents the neighbours' offers to the index as the services of a separate catalogue. They are
 * thus found by the same words as the station's own offers, without changing those offers' scores.
 * Private to this folder. */
#ifndef SERVICE_SEARCH_STAND_IN_H
#define SERVICE_SEARCH_STAND_IN_H

#include "core/content/catalogue/elsewhere.h"

/* Builds that catalogue in the arena, with the vocabulary of `own`. It is usable only for a search,
 * and only as long as both arguments last. */
const struct catalogue *stand_in_make(const struct catalogue *own, struct elsewhere elsewhere,
                                      struct arena *arena);

#endif
