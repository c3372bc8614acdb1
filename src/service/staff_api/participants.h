/* The coming sessions of a station, and the people who have booked one. */
#ifndef SERVICE_STAFF_API_PARTICIPANTS_H
#define SERVICE_STAFF_API_PARTICIPANTS_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/booking_status.h"
#include "features/booking/answers.h"
#include "features/booking/party.h"
#include "features/contacts/booking_marks.h"
#include "service/staff_api/desk.h"

struct listed_session {
    const char *id;
    struct session_plan plan;
    int32_t booked, waiting; /* counted in places, not in bookings */
    instant booked_until;    /* A room's booking can go on into later slots. */
};

/* Whether the staff member may read who has booked the sessions of this event or room. */
bool participants_may_read(const struct member *member, const struct series *series);
/* Finds a session by its id. Returns false if the content has no such session, or the staff member
 * may not read its participants. */
bool participants_find_session(const struct desk *desk, const char *id, struct arena *arena,
                               struct listed_session *out);

struct session_list {
    struct listed_session *all; /* the earliest first */
    size_t n;
    day_number next; /* the first day that is not listed */
};
/* Lists the sessions whose participants the member may read and that end after `from`: two weeks of
 * them, or a year of one `programme`. A long list ends earlier, after a whole day. A room has only
 * the hours at which a booking begins. The member must work at `station`. */
struct session_list participants_list_sessions(const struct desk *desk, const char *station,
                                               instant from, const char *programme,
                                               struct arena *arena);

struct participant {
    const char *ticket;
    /* the ticket number on the participant's slip, which may cover several dates */
    const char *slip;
    const char *name, *phone, *children, *notify; /* "": not given, or erased */
    const char *collectors;   /* further adults who may collect the children, or "" */
    const char *former;       /* children's names that the holder replaced */
    const char *former_phone; /* the phone number before the holder corrected it, or "" */
    struct booking_answers answers;
    struct booking_marks marks;
    enum booking_status status;
    struct text purpose;
    struct party party; /* empty unless the booking is checked in */
    int32_t people;
    int32_t came; /* how many of the party came, once it is checked in */
    bool is_walk_in;
    /* the booking may duplicate another one by the same person (features/booking/double.h) */
    bool is_double;
    instant turn_at; /* the participant's time slot within the session, or 0 */
    instant ends_at;
};

struct participants {
    struct listed_session session;
    /* the participants who have a place, in order, and then the waiting list */
    struct participant *all;
    size_t n;
    size_t ever_booked; /* the number of all the session's bookings, including the cancelled ones */
};

/* Returns the number of people in the session's 活动记录 (event record), which the figures count
 * instead of the check-ins. Returns -1 if there is no record. */
int64_t participants_read_total(struct store *store, const char *session);

/* Reads a session's participants into the arena, which thus receives personal data, and fills
 * desk->access for the access log. `only` is NULL, or a NULL-terminated list of the wanted tickets.
 * Returns ERR_NOT_FOUND if the content has no such session, and ERR_AUTH if the member may not read
 * its participants. */
enum status participants_read(const struct desk *desk, const char *session, const char *const *only,
                              struct arena *arena, struct participants *out) MUST_CHECK;

#endif
