/* Works out the time at which a booking's holder should arrive, so that every page, slip and list
 * shows the same time. */
#ifndef CORE_CONTENT_CATALOGUE_OWN_TIME_H
#define CORE_CONTENT_CATALOGUE_OWN_TIME_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

/* When a booking's holder comes and leaves: the times of the holder's time slot, or of the whole
 * session if it has no slots. Both are 0 while a session with slots has not given one yet, because
 * the holder is on the waiting list or the hub has not received the booking. No time is shown
 * then. */
struct own_time {
    instant comes_at, leaves_at;
};

struct booked_time {
    const char *session;
    instant starts_at, ends_at;
    instant turn_at; /* the start of the holder's time slot, or 0 if there is none */
    int32_t seats;
};

/* Returns when the booking's holder should come and leave. `catalogue` may be NULL. */
struct own_time own_time_find(const struct catalogue *catalogue, struct booked_time booked);

/* Returns the booking's time as text, without the day: the holder's time slot, the session's hours,
 * or a note that no slot is assigned yet. */
const char *own_time_say_hours(const struct catalogue *catalogue, struct booked_time booked,
                               enum lang lang, struct arena *arena);
/* Returns the arrival time `comes_at` as text, with its day. If it is 0, returns the day of
 * `starts_at` with a note that no time is assigned yet. */
const char *own_time_say_moment(instant comes_at, instant starts_at, instant now, enum lang lang,
                                struct arena *arena);
/* Returns the sentence that is shown for a booking whose time slot is not assigned yet. */
const char *own_time_say_open(struct booked_time booked, enum lang lang, struct arena *arena);
/* Returns a text on how and by when a booking's holder must check in, or NULL if the event has no
 * check-in. `comes_at` may be 0. A deadline that has passed is left out, because somebody who gets
 * a place from the waiting list after the deadline may check in until the session ends. */
const char *own_time_say_arrival(const struct series *series, instant comes_at, instant now,
                                 enum lang lang, struct arena *arena);

/* Builds a struct booked_time from a pointer to any struct with the same members, such as a
 * ticket's view. */
#define BOOKED_TIME(of)                                                                            \
    ((struct booked_time){(of)->session, (of)->starts_at, (of)->ends_at, (of)->turn_at,            \
                          (of)->seats})

#endif
