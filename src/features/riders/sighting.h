/* 随手报: what somebody has seen where. The first sighting is a request whose op names a spot; who
 * sees the same joins it, so that the desk has one matter and knows how many it troubles. Spots are
 * written by terminals (service/intent/draft.h, features/riders/amenity.h) and only compared here.
 */
#ifndef FEATURES_RIDERS_SIGHTING_H
#define FEATURES_RIDERS_SIGHTING_H

#include <stdbool.h>

#include "base/arena.h"
#include "core/domain/passed.h"
#include "core/domain/verdict.h"
#include "features/riders/board.h"

struct application;

enum { SPOT_SIZE = 96, SIGHTINGS_MAX = 100 };

struct sighting {
    const char *ticket, *request;
    struct request_status status;
    const char *spot, *what; /* what: the id of an option */
    instant at;
    int64_t n; /* how often it was seen */
};
/* What is not settled around the station, the newest SIGHTINGS_MAX, in the arena. */
size_t sighting_read(struct store *store, const char *station, struct arena *arena,
                     const struct sighting **out);

/* Whether others were counted in with this report, as a hub knows; and as a terminal does, by the
 * board of its station. */
bool sighting_is_joined(struct store *store, const char *ticket);
bool sighting_is_shown_joined(struct store *store, const char *station, const char *ticket);

/* Effects of requests, at a hub: one was filed, or has moved. */
void sighting_filed(struct application *a);
void sighting_moved(struct application *a);
/* Hub: the boards that show this request, if any do, may have changed. */
void sighting_mark_boards(struct store *store, const char *ticket);

extern const struct board sighting_board;

#endif
