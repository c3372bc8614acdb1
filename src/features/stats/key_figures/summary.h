/* Summarises the key figures of one period for one station or all of them, with the previous period
 * for comparison and a twelve-month trend. */
#ifndef FEATURES_STATS_KEY_FIGURES_SUMMARY_H
#define FEATURES_STATS_KEY_FIGURES_SUMMARY_H

#include "features/stats/key_figures/cache.h"
#include "features/stats/reports/order.h"

enum { KEY_TREND_MONTHS = 12 };

struct key_row {
    const struct station *station;
    struct key_station key;
    struct key_sums sums;
};

struct key_summary {
    struct key_cache *cache;
    struct key_row *rows; /* one for each station that was asked for */
    size_t rows_len;
    /* the totals of all these stations, for the period and for the period before */
    struct key_sums sums, before;
    /* The monthly sums for the trend, which ends with the last month of the period that has already
     * begun. */
    struct key_month {
        struct months month;
        struct key_sums sums;
    } trend[KEY_TREND_MONTHS];
};

/* Returns whether any sum of the summary's period is not 0. */
bool key_summary_has_records(const struct key_summary *summary);
/* Sums up the months in `order` for its station, or for all stations if the station is "". The
 * store must have a catalogue. A failed database read gives sums that are too low, so compare
 * store_failures before and after the call. */
const struct key_summary *key_summary_make(struct key_cache *cache, const struct paper_order *order,
                                           struct arena *arena);

#endif
