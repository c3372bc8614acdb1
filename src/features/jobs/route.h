/* Finds the partners that the content's routing rules (features/matching/content.h) name for a
 * request. Hub only. */
#ifndef FEATURES_JOBS_ROUTE_H
#define FEATURES_JOBS_ROUTE_H

#include "core/crypto/keys.h"
#include "core/store/store.h"
#include "features/matching/content.h"

struct route_match {
    const struct partner *partner;
    const struct partner_route *route;
};

/* Lists each suggested partner once, in the arena. Routes that name the request's estate come
 * before those for all estates. A request that may not be passed on has none.
 *
 * The estate of a door is encrypted. With `keys` NULL, a route that names estates fits such a
 * request only if it names all estates of the request's grid. */
size_t route_suggest(struct store *store, const struct hub_keys *keys, const char *ticket,
                     struct arena *arena, struct route_match **out);
/* Lists the matching routes that pass the request straight to a partner, without a decision by
 * staff. */
size_t route_list_straight(struct store *store, const struct hub_keys *keys, const char *ticket,
                           struct arena *arena, struct route_match **out);
/* Returns whether any routing rule sends requests of this kind straight to a partner. If `kind` is
 * NULL, any kind counts. */
bool route_has_straight(const struct catalogue *catalogue, const char *kind);

#endif
