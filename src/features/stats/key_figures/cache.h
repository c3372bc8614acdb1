/* Keeps the key figures of each station and month in memory, because counting a street's year
 * takes seconds. Kept sums are used only while they are still exact: a month is counted again when
 * its records have changed (core/store/records/counted_changes.h), when a due time in it has
 * passed, or when the station's content has changed. Nothing personal is kept. Any thread may call
 * these functions, with its own store. */
#ifndef FEATURES_STATS_KEY_FIGURES_CACHE_H
#define FEATURES_STATS_KEY_FIGURES_CACHE_H

#include "features/stats/key_figures/key_figures.h"

struct key_cache;

struct key_cache *key_cache_create(void);
void key_cache_destroy(struct key_cache *cache);

/* Returns the sums of each of the station's regions, in the arena. A failed read gives too little
 * and is not kept, so ask store_failures before and after. */
struct key_sums *key_cache_read(struct key_cache *cache, const struct key_station *station,
                                struct months months, struct arena *arena);

/* Gives a count of the same station the kept row totals of these months, so that any figure of
 * requests or events there is counted from memory. The period may begin or end within a month. */
void key_cache_prepare_count(struct key_cache *cache, const struct key_station *station,
                             struct months months, struct count *count, struct arena *arena);

/* Counts the changed months of the last two years at all stations, so that no page has to. It does
 * nothing unless an op has arrived or a day has begun since the last time. Only one thread may run
 * it at a time, and the store must not be held. */
void key_cache_refresh(struct key_cache *cache, struct store *store, instant now);

#endif
