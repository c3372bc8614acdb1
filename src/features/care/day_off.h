/* The calls that fall on a day off, and who makes them. On a day off nobody is at the station from
 * the morning until the call is due. Nothing here changes when a missed call raises its alert. Hub
 * only. */
#ifndef FEATURES_CARE_DAY_OFF_H
#define FEATURES_CARE_DAY_OFF_H

#include "core/store/database/colleagues.h"
#include "features/care/standing.h"

enum { CARE_OFF_DAYS_AHEAD = 14 };

/* What the files of a station share, read once. */
struct care_days_off {
    const struct care_plan *plan;
    instant now;
    uint32_t days[CARE_KINDS_MAX]; /* for each kind; bit n: the n-th day after today is off */
    struct colleagues staff;
    const struct care_caller *callers;
};
bool care_is_day_off(const struct catalogue *catalogue, const char *station, instant due_at);
/* Looks at so many days, of which today is the first. */
struct care_days_off care_days_off_read(struct store *store, const char *station, instant now,
                                        int days, struct arena *arena);

struct care_off_call {
    instant due_at; /* 0: no call falls on those days */
    const char *kind;
    const char *caller; /* the chosen one if she still may, or else the steward, or "" */
    bool is_chosen;
};
/* The resident's next such call. */
struct care_off_call care_days_off_find_call(const struct care_days_off *off,
                                             const struct care_file *file,
                                             const struct care_standing *standing);

#endif
