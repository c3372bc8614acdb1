/* The coming sessions of a station, and the people who have booked one. */
#ifndef SERVICE_STAFF_API_PARTICIPANTS_H
#define SERVICE_STAFF_API_PARTICIPANTS_H

#include "core/content/catalogue/catalogue.h"
#include "service/staff_api/desk.h"

struct listed_session {
    const char *id;
    struct session_plan plan;
    int32_t booked, waiting; /* places */
};

/* The sessions whose participants the member may read, the earliest first: all of the coming week,
 * and the later ones that somebody has booked. A room has only the hours at which a booking
 * begins. `station` is one at which the member works. */
size_t participants_list_sessions(const struct desk *desk, const char *station, struct arena *arena,
                                  struct listed_session **out);

struct participant {
    const char *ticket;
    const char *name, *phone, *children, *notify; /* "": not given, or erased */
    const char *state;                            /* a word of booking_state */
    struct text purpose;
    int32_t people;
    instant turn_at; /* their own time within the session; 0: none */
    instant ends_at;
};

struct participants {
    struct listed_session session;
    struct participant *all; /* those with a place in their order, and then the waiting list */
    size_t n;
};

/* Describes the reading in desk->access. ERR_NOT_FOUND: the content has no such session. ERR_AUTH:
 * the member may not read who has booked it. The arena receives personal data. */
enum status participants_read(const struct desk *desk, const char *session, struct arena *arena,
                              struct participants *out) MUST_CHECK;

#endif
