/* The state of a booking as visitors and staff are shown it. It says more than the stored state,
 * which only the rules need (booking.h). booking_sql.h has the same conditions in SQL. The
 * functions are pure. */
#ifndef CORE_DOMAIN_BOOKING_STATUS_H
#define CORE_DOMAIN_BOOKING_STATUS_H

#include "core/domain/booking.h"

enum booking_status {
    BOOKING_STATUS_BOOKED = BOOKING_BOOKED,
    BOOKING_STATUS_WAITING = BOOKING_WAITING,
    BOOKING_STATUS_PROVISIONAL = BOOKING_PROVISIONAL,
    BOOKING_STATUS_CANCELLED = BOOKING_CANCELLED,
    BOOKING_STATUS_CHECKED_IN = BOOKING_CHECKED_IN,
    BOOKING_STATUS_MISSED = BOOKING_MISSED,
    BOOKING_STATUS_REFUSED = BOOKING_REFUSED,
    /* The booking was cancelled because the session does not take place. */
    BOOKING_STATUS_CALLED_OFF,
    /* The booking was cancelled because the holder did not confirm in time a place offered from the
     * waiting list. */
    BOOKING_STATUS_LAPSED,
    /* The holder has moved up from the waiting list, and must confirm the place. */
    BOOKING_STATUS_OFFERED,
    BOOKING_STATUS_OVER, /* The booking was still open when its session ended. */
    /* A newer hub has sent an unknown status, or the ticket is not a booking. */
    BOOKING_STATUS_UNKNOWN,
};

/* Returns the status's word in JSON, in SQL and in the message group booking_state. It is "" for
 * BOOKING_STATUS_UNKNOWN. */
const char *booking_status_word(enum booking_status status);
enum booking_status booking_status_of(const char *word);
/* Returns the booking status to show at `now`, given the status name `word` from the database or
 * from the hub. */
enum booking_status booking_status_at(const char *word, bool is_offered, instant ends_at,
                                      instant now);

/* Returns whether the holder is expected or waits for a place, and has not checked in. */
bool booking_is_open(enum booking_status status);
/* Returns whether the booking is open or checked in. */
bool booking_is_current(enum booking_status status);
/* Returns whether the booking is booked, offered or checked in. */
bool booking_has_place(enum booking_status status);
/* Returns whether the station cancelled the booking: its session was called off, or the holder did
 * not confirm in time a place offered from the waiting list. */
bool booking_is_taken_away(enum booking_status status);
/* Returns whether the holder cancelled the booking, or did not confirm in time a place offered from
 * the waiting list. */
bool booking_is_given_up(enum booking_status status);
/* Returns whether the holder or the station cancelled the booking. */
bool booking_is_cancelled(enum booking_status status);
/* Returns the stored state that corresponds to a displayed status. OVER and UNKNOWN give REFUSED,
 * so that the rules allow no further change. */
enum booking_state booking_find_stored(enum booking_status status);
/* Returns the facts that the rules need to judge a change of a booking whose status word is
 * `state`. `has_room` tells whether there is a place for a visitor who was marked as absent or is
 * waiting. */
struct booking_move_facts booking_guest_facts(const char *state, bool has_room, instant starts_at,
                                              instant ends_at);
/* Returns the verdict that a new slip or QR code carries for a booking with this status. */
enum verdict_code booking_slip_verdict(enum booking_status status);

#endif
