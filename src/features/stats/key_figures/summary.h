/* The key figures of one period, for a grid, a station or the street: beside the period before,
 * over twelve months, and broken down by grid or by station. */
#ifndef FEATURES_STATS_KEY_FIGURES_SUMMARY_H
#define FEATURES_STATS_KEY_FIGURES_SUMMARY_H

#include "features/stats/key_figures/cache.h"

enum { KEY_TREND_MONTHS = 12 };

struct key_question {
    struct store *store; /* It has a catalogue. */
    instant now;
    const char *station; /* one of the catalogue's, or "" for all of them: the street */
    const char *grid;    /* The whole station is meant unless this is one of its grids. */
    struct months months;
};

struct key_row {
    const struct key_station *station; /* NULL in the street's total */
    struct region region;
    struct text name; /* empty for the records that lie in no grid */
    struct key_sums sums, before;
};

struct key_summary {
    struct key_row chosen; /* what was asked for */
    /* The street's stations, or the station's grids, and their total. */
    struct key_row *rows;
    size_t rows_len;
    struct key_row total;
    /* Of what was asked for. The trend ends with the period's last month that has begun. */
    struct key_month {
        struct months month;
        struct key_sums sums;
    } trend[KEY_TREND_MONTHS];
};

/* Whether any sum of its period is not 0. */
bool key_row_has_records(const struct key_row *row);
/* The summary lies in the arena. NULL: a read has failed, and the numbers would be too small. */
const struct key_summary *
key_summary_make(struct key_cache *cache, const struct key_question *question, struct arena *arena);

#endif
