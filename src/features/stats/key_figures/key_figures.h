/* The key figures of a station: services, requests, the on-time rate and satisfaction. They are
 * counted by features/stats/indicators/count.h, so they equal the tables and the reports. A rate is
 * kept as its two sums, so that stations and months can be added. Hub only; it only reads. */
#ifndef FEATURES_STATS_KEY_FIGURES_KEY_FIGURES_H
#define FEATURES_STATS_KEY_FIGURES_KEY_FIGURES_H

#include "core/domain/member.h"
#include "core/i18n/text.h"
#include "features/stats/indicators/count.h"

enum key_figure {
    KEY_FILED,
    KEY_SETTLED,
    KEY_DUE,
    KEY_IN_TIME,
    KEY_LATE,
    KEY_DELAYED,
    KEY_RATED,
    KEY_SATISFIED,
    KEY_EVENTS,
    KEY_ATTENDANCE,
    KEY_CHECK_INS,
    KEY_LOANS,
    KEY_HAND_OUTS,
    KEY_COLLECTIONS, /* the times that somebody got supplies, however many items they were */
    KEY_SERVICES,    /* 服务人次, the sum of key_service_parts. It counts services, not people. */
    KEY_SUMS,        /* The rates follow, which are made of the sums. */
    KEY_ON_TIME_RATE = KEY_SUMS,
    KEY_SATISFACTION,
    KEY_FIGURES
};

enum { KEY_SERVICE_PARTS = 5 };
extern const enum key_figure key_service_parts[KEY_SERVICE_PARTS];

struct key_sums {
    struct amount of[KEY_SUMS];
};

/* Its texts and figures live in the arena or in the store's catalogue. */
struct key_station {
    struct store *store;
    const char *id;
    instant now;
    struct count *count;
    struct count_grids grids;
    /* The content's figure that counts the same, unfiltered, or NULL if it has none. */
    const struct figure *figures[KEY_FIGURES];
    uint64_t terms; /* a hash of the content and the kiosks, as far as the sums depend on them */
};

/* Officers, managers and viewers may see the key figures of the stations at which they work. */
bool key_figures_may(const struct member *member);

/* The store must have a catalogue. */
struct key_station key_station_begin(struct store *store, const char *id, instant now,
                                     struct arena *arena);
/* A station's sums come in this many regions: the whole station, each grid, and the records that
 * lie in no grid, in this order. */
size_t key_station_count_regions(const struct key_station *station);
struct region key_station_region(const struct key_station *station, size_t index);
/* Counts the sums of every region anew. features/stats/key_figures/cache.h avoids that. For one
 * month, `totals` may be a buffer for its row totals (indicators/row_totals.h); else it is NULL. */
void key_station_count(const struct key_station *station, struct months months,
                       struct key_sums *out, struct buf *totals);

void key_amount_add(struct amount *sum, struct amount more);
void key_sums_add(struct key_sums *total, const struct key_sums *more);
/* A rate has the colour that the station's figure gives it. `station` is NULL for a total of
 * several stations, which has no colour. */
struct amount key_amount(const struct key_station *station, const struct key_sums *sums,
                         enum key_figure key);
/* The usual name of a figure, for which the content may have another. */
enum msg key_name(enum key_figure key);
/* As amount_number. */
const char *key_number(enum key_figure key, struct amount amount, struct arena *arena);

#endif
