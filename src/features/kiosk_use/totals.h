/* Reads the kiosks' daily totals at the hub, for the page, the Excel report and the health checks.
 */
#ifndef FEATURES_KIOSK_USE_TOTALS_H
#define FEATURES_KIOSK_USE_TOTALS_H

#include "features/kiosk_use/use.h"

enum { USE_UNUSED_DAYS = 14 }; /* after which staff are told that nobody uses a kiosk */

struct use_last {
    day_number day; /* on which it was last touched or had a visit; 0: none is known */
    /* Like `day`, but a touch does not count on a day whose totals have arrived. It may have been a
     * technician's, or part of a confidential visit. */
    day_number visit_day;
    int unused_days; /* that it is known to have been unused; 0 below USE_UNUSED_DAYS */
};
struct use_last use_find_last(struct store *store, const char *kiosk);

struct use_kiosk {
    const char *id, *name;
    bool is_active;
    int days; /* for which it has reported. Without any, its totals are unknown. */
    int64_t totals[USE_TOTALS];
    struct use_last last;
};

/* A tile, an errand or a form. */
struct use_thing {
    enum use_what what;
    const char *id, *name;
    int64_t n, sent; /* `n` is how many visits opened or began it. */
};

enum use_way { USE_AT_KIOSK, USE_ON_PHONE, USE_AT_DESK, USE_WAYS };

struct use_station {
    const struct station *station;
    struct use_kiosk *kiosks; /* the active ones, and retired ones that have reported */
    size_t kiosks_n;
    int64_t *visits;          /* for each day of the period; -1 if no kiosk has reported it */
    struct use_thing *opened; /* tiles and errands, the most opened first */
    size_t opened_n;
    struct use_thing *forms; /* the most often abandoned first */
    size_t forms_n;
    int64_t ways[USE_WAYS]; /* the requests and bookings that were made in each way */
};

struct use_question {
    struct store *store;    /* It must have a catalogue. */
    const char *station;    /* "": all */
    day_number first, last; /* Errands are counted only if these are one whole month. */
    enum lang lang;
};
/* Returns the stations in the order of the content, in the arena. */
struct use_station *use_read(const struct use_question *question, struct arena *arena, size_t *n);

/* Returns a kiosk's hours in service, rounded to the nearest. */
int64_t use_count_hours(const struct use_kiosk *kiosk);

#endif
