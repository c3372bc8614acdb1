/* The census: what a hub counts without being asked. At the turn of each month it keeps what every
 * stock figure was, for each grid and the whole station, since the envelopes that it is counted of
 * are erased later; and it renews the public portrait (features/stats/snapshots/portrait.h).
 * Counting needs the hub's keys, which the store's due list has not, so whoever has them calls
 * census_run after store_run_due.
 *
 * Op `census`, of the hub alone:
 *   station day figures   {FIGURE: {GRID: N}} at the end of that day, a month's last. The grid ""
 *                         is the whole station; a grid that is left out had 0. Of a share its
 *                         numerator. It takes the place of what was kept of that day.
 *   station portrait      the board */
#ifndef FEATURES_STATS_SNAPSHOTS_CENSUS_H
#define FEATURES_STATS_SNAPSHOTS_CENSUS_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

enum {
    /* A hub that was off at the month's end takes it within so many days; else it stays unknown. */
    CENSUS_LATE_DAYS = 7,
    /* The portrait does not wait for the month's end when so many more are in the register, and
     * nobody was entered for so long: an import is over then. */
    CENSUS_NEWCOMERS = 20,
    CENSUS_QUIET_S = 2 * MINUTE_S,
};

/* The caller's, zeroed at the start. It is in memory, so that it holds when nothing can be written.
 */
struct census_pace {
    /* Optional. It makes another thread call census_count once, so that the writer does not count.
     */
    void (*start)(void *ctx);
    void *ctx;
    /* The remaining members are private. */
    instant rests_until, counts_at;
    bool is_counting;
    struct census_findings *_Atomic found;
};

/* Counts at most one station once, and rests before the next. With pace->start it only asks for the
 * count, and a later call stores the result. Nothing is kept of a count in which a read failed:
 * that is logged, and tried again. Brings *next_at (0: never) forward to when it wants to be
 * called. */
void census_run(struct store *store, const struct hub_keys *keys, struct census_pace *pace,
                instant now, instant *next_at);

/* Does the count that pace->start asked for. `reader` may be read-only. */
void census_count(struct store *reader, const struct hub_keys *keys, struct census_pace *pace);
/* Frees a result that was never stored. No count may be running. */
void census_pace_fini(struct census_pace *pace);

/* The mechanism's `heard`. */
struct application;
void census_hear(struct application *a);

#endif
