/* The requests that have arrived lately and that no staff member has taken. */
#ifndef FEATURES_REQUESTS_UNTAKEN_H
#define FEATURES_REQUESTS_UNTAKEN_H

#include "base/arena.h"
#include "core/store/store.h"

struct untaken {
    const char *ticket, *station, *kind, *urgency;
    /* the urgency's time limit as it was promised, if the content has changed it since
     * (core/store/records/promised.h) */
    const char *former;
    instant arrived_at;
};

/* A callback that chooses which requests to list. It is called once for each combination of
 * `station`, `kind`, `urgency` and `former`; the other fields of `sort` are not set. */
typedef bool untaken_filter(struct store *store, const struct untaken *sort, struct arena *arena);

/* Lists the untaken requests of one station, or of all if it is "", that reached this store after
 * `since`, the latest first. Returns how many there are. The list is in the arena. */
size_t untaken_list(struct store *store, const char *station, instant since, untaken_filter *wants,
                    struct arena *arena, struct untaken **out);

#endif
