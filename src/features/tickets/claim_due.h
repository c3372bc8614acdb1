/* Computes the due time that is shown for a claim, which is a neighbour's offer to fulfil a posting
 * on a public board. The functions are pure. */
#ifndef FEATURES_TICKETS_CLAIM_DUE_H
#define FEATURES_TICKETS_CLAIM_DUE_H

#include "core/content/catalogue/catalogue.h"

/* Returns the due time of a neighbour's offer (claim), allowing for station closures, during which
 * the neighbour cannot bring the gift. If `due_at` comes before staff are back, the result is
 * extended over their first working day, as the claim itself is (features/wall/wall.c). Otherwise,
 * or without a station, returns `due_at`. */
instant claim_find_due(const struct catalogue *catalogue, const struct station *station,
                       instant claimed_at, instant due_at, struct arena *arena);

#endif
