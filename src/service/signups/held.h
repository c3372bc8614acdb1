/* Reads the bookings with which a pasted list of sign-ups is compared, and makes the hashes by
 * which a line of the list finds its booking. */
#ifndef SERVICE_SIGNUPS_HELD_H
#define SERVICE_SIGNUPS_HELD_H

#include "core/domain/booking_status.h"
#include "features/signups/signup.h"
#include "service/staff_api/desk.h"

/* The member of a pasted booking's envelope that holds the hash of its line. */
#define SIGNUP_LINE_MARK "line"

struct signup_held {
    const char *ticket;
    const char *name, *phone, *children, *remark, *mark; /* each may be "" */
    /* the short hash of session and name from signup_make_tag; 0 if the booking did not come from a
     * pasted list */
    int tag;
    int seats;
    enum booking_status status;
    bool is_moved; /* The booking was moved to another session. */
    bool is_erased;
    bool is_claimed; /* A line of the pasted list has matched this booking. */
};

/* Lists the session's bookings, including the cancelled ones and those that were moved away. It
 * fills desk->access for the log of access to personal data. */
size_t signup_held_list(const struct desk *desk, const char *session, instant starts_at,
                        struct arena *arena, struct signup_held **out);
bool signup_held_is_current(const struct signup_held *held);
/* Returns whether this many seats depend on places that kiosks have been asked to return. */
bool signup_places_are_awaited(struct store *store, const char *session, int32_t seats);

/* Returns a keyed hash of a pasted line's text, so that the line is recognised again even after
 * staff have corrected its booking. */
const char *signup_make_mark(const struct desk *desk, const struct signup *line,
                             struct arena *arena);
/* Returns a number from 1 to 1000 for the op's body, where it survives the erasure of personal
 * data. It is a keyed hash of the session and the name: enough to ask staff about a likely repeat,
 * and too little to identify a person. */
int signup_make_tag(const struct desk *desk, const char *session, const struct signup *line,
                    struct arena *arena);

#endif
