/* Reads the kiosks' daily totals at the hub, for the page, the Excel report and the health checks.
 */
#ifndef FEATURES_KIOSK_USE_TOTALS_H
#define FEATURES_KIOSK_USE_TOTALS_H

#include "features/kiosk_use/use.h"

/* the days without use after which staff are told that nobody uses a kiosk */
enum { USE_UNUSED_DAYS = 14 };

struct use_last {
    day_number day; /* the day on which the kiosk was last touched or had a visit; 0 if unknown */
    /* Like `day`, but a mere touch does not count on a day whose totals have arrived. The touch may
     * have been a technician's, or part of a confidential visit. */
    day_number visit_day;
    /* how many days the kiosk is known to have been unused; 0 below USE_UNUSED_DAYS */
    int unused_days;
};
struct use_last use_find_last(struct store *store, const char *kiosk);

struct use_kiosk {
    const char *id, *name;
    bool is_active;
    /* The number of days for which the kiosk has reported. If it is 0, the totals are unknown. */
    int days;
    int64_t totals[USE_TOTALS];
    struct use_last last;
};

/* The usage counts of one menu tile, entry of the errand guide, or form. */
struct use_thing {
    enum use_what what;
    const char *id, *name;
    int64_t n, sent; /* `n` is how many visits opened or began it. */
};

enum use_way { USE_AT_KIOSK, USE_ON_PHONE, USE_AT_DESK, USE_WAYS };

struct use_station {
    const struct station *station;
    struct use_kiosk *kiosks; /* the active kiosks, and retired ones that have reported */
    size_t kiosks_n;
    int64_t *visits;          /* for each day of the period; -1 if no kiosk has reported it */
    struct use_thing *opened; /* tiles and errands, the most opened first */
    size_t opened_n;
    struct use_thing *forms; /* the most often abandoned first */
    size_t forms_n;
    int64_t ways[USE_WAYS]; /* the requests and bookings that were made in each way */
};

struct use_question {
    struct store *store;    /* The store must have a catalogue. */
    const char *station;    /* "" for all stations */
    day_number first, last; /* The period. Errands are counted only if it is one whole month. */
    enum lang lang;
};
/* Returns the stations in the order of the content, in the arena. */
struct use_station *use_read(const struct use_question *question, struct arena *arena, size_t *n);

/* Returns a kiosk's hours in service, rounded to the nearest. */
int64_t use_count_hours(const struct use_kiosk *kiosk);

#endif
