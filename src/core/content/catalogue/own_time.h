/* Works out the time at which a booking's holder should arrive, for every page, slip and list. */
#ifndef CORE_CONTENT_CATALOGUE_OWN_TIME_H
#define CORE_CONTENT_CATALOGUE_OWN_TIME_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

/* They are those of her turn, or of her session if it has no turns. Both are 0 while she has no
 * turn in a session with turns: she waits, or the hub has not heard of her. Then no time is shown.
 */
struct own_time {
    instant comes_at, leaves_at;
};

struct booked_time {
    const char *session;
    instant starts_at, ends_at;
    instant turn_at; /* 0: none */
    int32_t seats;
};

/* `catalogue` may be NULL. */
struct own_time own_time_find(const struct catalogue *catalogue, struct booked_time booked);

/* Words it without the day: her turn, the session's hours, or that it is not given yet. */
const char *own_time_say_hours(const struct catalogue *catalogue, struct booked_time booked,
                               enum lang lang, struct arena *arena);
/* Words `comes_at` with its day, or else the day of `starts_at` and that no time is given yet. */
const char *own_time_say_moment(instant comes_at, instant starts_at, instant now, enum lang lang,
                                struct arena *arena);
/* The sentence for a booking whose time is not given yet. */
const char *own_time_say_open(struct booked_time booked, enum lang lang, struct arena *arena);
/* How and by when she checks in, or NULL if nobody does. `comes_at` may be 0. A limit that has
 * passed is left out: a party that moves up after it has until the end. */
const char *own_time_say_arrival(const struct series *series, instant comes_at, instant now,
                                 enum lang lang, struct arena *arena);

/* The booked_time of a struct with the same members, such as a ticket's view. */
#define BOOKED_TIME(of)                                                                            \
    ((struct booked_time){(of)->session, (of)->starts_at, (of)->ends_at, (of)->turn_at,            \
                          (of)->seats})

#endif
