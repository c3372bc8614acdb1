/* Keeps the key figures of each station and month in memory, because counting a year for all
 * stations of a subdistrict takes seconds. Cached sums are used only while they are still exact: a
 * month is counted again when its records have changed (core/store/records/counted_changes.h), when
 * a due time in it has passed, or when the station's content has changed. Nothing personal is kept.
 * Any thread may call these functions, with its own store. */
#ifndef FEATURES_STATS_KEY_FIGURES_CACHE_H
#define FEATURES_STATS_KEY_FIGURES_CACHE_H

#include "features/stats/key_figures/key_figures.h"

struct key_cache;

struct key_cache *key_cache_create(void);
void key_cache_destroy(struct key_cache *cache);

/* Returns the sums of each of the station's regions, allocated in the arena. A failed database read
 * gives sums that are too low and are not cached, so compare store_failures before and after the
 * call. */
struct key_sums *key_cache_read(struct key_cache *cache, const struct key_station *station,
                                struct months months, struct arena *arena);

/* Hands the cached row totals of these months to `count`, which must be for the same station, so
 * that it computes figures of requests and events from memory. The period may begin or end within a
 * month. */
void key_cache_prepare_count(struct key_cache *cache, const struct key_station *station,
                             struct months months, struct count *count, struct arena *arena);

/* Recounts the changed months of the last two years at all stations, so that pages need not wait
 * for that. Does nothing unless an op has arrived or a new day has begun since the last call. Only
 * one thread may run it at a time, and not between store_hold and store_let_go. */
void key_cache_refresh(struct key_cache *cache, struct store *store, instant now);

#endif
