/* The due time of a helper's claim, as she and staff are told it. Pure. */
#ifndef FEATURES_TICKETS_CLAIM_DUE_H
#define FEATURES_TICKETS_CLAIM_DUE_H

#include "core/content/catalogue/catalogue.h"

/* A helper cannot bring her gift during a closure. If her time ends before staff are back, she has
 * their first day too, for which the claim lasts anyway (features/wall/wall.c). Otherwise, and
 * without a station, this returns `due_at`. */
instant claim_find_due(const struct catalogue *catalogue, const struct station *station,
                       instant claimed_at, instant due_at, struct arena *arena);

#endif
