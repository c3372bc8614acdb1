/* The requests that have arrived lately and that no staff member has taken. */
#ifndef FEATURES_REQUESTS_UNTAKEN_H
#define FEATURES_REQUESTS_UNTAKEN_H

#include "base/arena.h"
#include "core/store/store.h"

struct untaken {
    const char *ticket, *station, *kind, *urgency;
    const char *former; /* core/store/records/promised.h */
    instant arrived_at;
};

/* Is asked once for each station, kind and promise. The other members are not set. */
typedef bool untaken_filter(struct store *store, const struct untaken *sort, struct arena *arena);

/* Lists those of one station, or of all if it is "", that reached this store after `since`. The
 * latest to arrive comes first. Returns how many there are; all of it is in the arena. */
size_t untaken_list(struct store *store, const char *station, instant since, untaken_filter *wants,
                    struct arena *arena, struct untaken **out);

#endif
