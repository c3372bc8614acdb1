/* The key figures of a station: services, requests, the on-time rate and satisfaction. They are
 * counted by features/stats/indicators/count.h, so they agree with the statistics tables and
 * reports. A rate is kept as its numerator and denominator, so that stations and months can be
 * added up. Hub only; it only reads. */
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
    /* the number of times that supplies were handed out, regardless of the number of items */
    KEY_COLLECTIONS,
    /* 服务人次 (instances of service), the sum of key_service_parts. It counts services, not
     * people. */
    KEY_SERVICES,
    /* The number of plain sums. The entries after it are rates computed from those sums. */
    KEY_SUMS,
    KEY_ON_TIME_RATE = KEY_SUMS,
    KEY_SATISFACTION,
    KEY_FIGURES
};

enum { KEY_SERVICE_PARTS = 5 };
extern const enum key_figure key_service_parts[KEY_SERVICE_PARTS];

struct key_sums {
    struct amount of[KEY_SUMS];
};

/* The context for counting one station's key figures. Its strings and figures belong to the arena
 * or to the store's catalogue. */
struct key_station {
    struct store *store;
    const char *id;
    instant now;
    struct count *count;
    struct count_grids grids;
    /* For each key figure, the content's unfiltered figure that counts the same thing, or NULL if
     * there is none. */
    const struct figure *figures[KEY_FIGURES];
    uint64_t terms; /* a hash of the content and the kiosks, as far as the sums depend on them */
};

/* Returns whether the staff member may see key figures. Community workers, managers and viewers
 * may, for the stations at which they work. */
bool key_figures_may(const struct member *member);

/* Prepares to count one station's key figures. The store must have a catalogue. */
struct key_station key_station_begin(struct store *store, const char *id, instant now,
                                     struct arena *arena);
/* Returns the number of regions for which a station has sums: the whole station, each of its areas
 * (grids), and the records that lie in no area, in this order. */
size_t key_station_count_regions(const struct key_station *station);
struct region key_station_region(const struct key_station *station, size_t index);
/* Counts the sums of every region from the database; features/stats/key_figures/cache.h is the
 * cached alternative. For a single month, `totals` may be a buffer that receives the row totals
 * (indicators/row_totals.h). Otherwise it must be NULL. */
void key_station_count(const struct key_station *station, struct months months,
                       struct key_sums *out, struct buf *totals);

void key_amount_add(struct amount *sum, struct amount more);
void key_sums_add(struct key_sums *total, const struct key_sums *more);
/* Returns the value of one key figure. A rate gets the status colour that the matching figure in
 * the station's content defines for that value. Pass a NULL `station` for a total of several
 * stations, which has no colour. */
struct amount key_amount(const struct key_station *station, const struct key_sums *sums,
                         enum key_figure key);
/* Returns the default name of a key figure. The content may define a different name. */
enum msg key_name(enum key_figure key);
/* Formats a key figure's amount as amount_number does. */
const char *key_number(enum key_figure key, struct amount amount, struct arena *arena);

#endif
