/* 活动取消: staff call off a session at short notice, or say that it takes place after all.
 *
 * What they say stands in a table of its own and becomes a notice of the content in force
 * (catalogue_call_off), at the hub and at each terminal of the station; so there is one place that
 * says whether a session takes place, and bookings follow it as they follow any new content
 * (features/booking/change.h). The terminal at which it is said knows at once, network or not.
 *
 * Two who say different things: whoever said it last. Terminals of an older release know nothing of
 * it; what they promise meanwhile the hub takes and calls off. */
#ifndef FEATURES_BOOKING_SESSION_OFF_H
#define FEATURES_BOOKING_SESSION_OFF_H

#include <stdbool.h>
#include <stddef.h>

#include "core/domain/calendar.h"
#include "core/domain/member.h"
#include "core/store/store.h"

struct session_plan;

/* Today and a week: what takes place once a week is always among them. */
enum { OFF_DAYS = 8, OFF_WHY_EN_SIZE = 400 };

/* One that staff may have to call off. */
struct coming_session {
    char id[CONTENT_ID_SIZE];
    char programme[CONTENT_ID_SIZE];
    instant starts_at, ends_at;
    int32_t seats;        /* of those who have booked or wait for a place */
    int32_t seats_phoned; /* … and can be called */
    bool is_partial;      /* only who booked at this terminal is known here */
    bool is_withdrawn;    /* it does not take place */
    bool is_off;          /* … because staff said so */
    int32_t displaced;    /* bookings of its room that are cancelled if it takes place after all */
    bool needs_room;
    const char *zh, *en; /* why; hold as long as the catalogue */
};
/* What is still to end and begins within OFF_DAYS at the station, "": at each; of rooms only the
 * hours that somebody has booked. The earliest first, in the arena. */
size_t session_off_coming(struct store *store, const char *station, instant now,
                          struct arena *arena, struct coming_session **out);
/* The same, with the later sessions that somebody has booked or staff have called off. */
size_t session_off_with_later(struct store *store, const char *station, instant now,
                              struct arena *arena, struct coming_session **out);
/* The same for any days. */
struct session_range {
    instant from;          /* They end after this, */
    day_number until;      /* and begin before this day. */
    const char *programme; /* NULL: all */
};
size_t session_off_between(struct store *store, const char *station, struct session_range range,
                           struct arena *arena, struct coming_session **out);
/* Counts the bookings of a room during the hours of a session that needs it. */
int32_t session_off_count_displaced(struct store *store, const struct session_plan *plan);
/* Whether the member may call it off. */
bool session_off_may(struct store *store, const struct member *member, const char *session);

/* Hub, in an effect: the session stays called off, with a neutral sentence as its reason. */
void session_off_strike_reason(struct store *store, const char *session);

#endif
