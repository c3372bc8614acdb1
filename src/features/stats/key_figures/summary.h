/* The key figures of one period, for a station or the street: beside the period before, and over
 * twelve months. */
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
    struct key_sums sums, before; /* of these stations together */
    /* The trend ends with the period's last month that has begun. */
    struct key_month {
        struct months month;
        struct key_sums sums;
    } trend[KEY_TREND_MONTHS];
};

/* Whether any sum of its period is not 0. */
bool key_summary_has_records(const struct key_summary *summary);
/* Sums up the order's months at its station, or at all stations if that is "". The store must have
 * a catalogue. A failed read gives too little, so ask store_failures before and after. */
const struct key_summary *key_summary_make(struct key_cache *cache, const struct paper_order *order,
                                           struct arena *arena);

#endif
