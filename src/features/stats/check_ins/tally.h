/* Riders' check-ins at a station, counted by day and kiosk. They need no grid and no figure in the
 * content. Hub only. */
#ifndef FEATURES_STATS_CHECK_INS_TALLY_H
#define FEATURES_STATS_CHECK_INS_TALLY_H

#include "core/store/store.h"
#include "features/stats/indicators/months.h"

/* The path of the check-ins page. A period, as months_parse reads it, may follow. */
#define CHECK_INS_PATH "check-ins"

struct check_in_kiosk {
    const char *id;
    int64_t *days; /* one count for each day of the period */
    struct check_in_kiosk *next;
};

struct check_in_tally {
    struct months period;
    struct check_in_kiosk *kiosks; /* the kiosks with a check-in, even if they are retired by now */
    instant last_at;               /* the time of the last check-in, or 0 if the period has none */
};

/* Counts the station's check-ins in the period, with a single SQL statement. */
struct check_in_tally check_ins_read(struct store *store, const char *station, struct months period,
                                     struct arena *arena);
/* Sums the check-ins from `first` to `last` inclusive, which must lie in the period. `only` is NULL
 * for all kiosks. */
int64_t check_ins_sum(const struct check_in_tally *tally, const struct check_in_kiosk *only,
                      day_number first, day_number last);

#endif
