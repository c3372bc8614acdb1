/* Chooses a station's neighbouring stations, and decides what its visitors may learn about them. No
 * other part of another station's content reaches a kiosk. The functions have no side effects. */
#ifndef FEATURES_ELSEWHERE_DIGEST_H
#define FEATURES_ELSEWHERE_DIGEST_H

#include <jansson.h>

#include "core/content/catalogue/elsewhere.h"

/* Returns the digest of what the station's neighbours offer, for elsewhere_read, or NULL if it has
 * no neighbours. The neighbours are the stations in its content key `neighbours`. Without that key
 * they are the stations at which its alarms ring; the hub's first nine stations are then also each
 * other's neighbours, however many open later. */
json_t *elsewhere_make_digest(const struct catalogue *catalogue, const char *station, instant now);

/* Returns the offers in the station's digest (elsewhere_make_digest), allocated in the arena, for
 * use at `now`. */
struct elsewhere digest_list(const struct catalogue *catalogue, const char *station, instant now,
                             struct arena *arena);

#endif
