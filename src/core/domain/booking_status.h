/* The state of a booking as visitors and staff are shown it. It says more than the stored state,
 * which only the rules need (booking.h). booking_sql.h has the same terms in SQL. Pure. */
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
    BOOKING_STATUS_CALLED_OFF, /* It was cancelled because the session does not take place. */
    BOOKING_STATUS_LAPSED,     /* It was cancelled because the holder did not answer an offer. */
    BOOKING_STATUS_OFFERED,    /* The holder has moved up, and must say whether she comes. */
    BOOKING_STATUS_OVER,       /* It was still open when its session ended. */
    BOOKING_STATUS_UNKNOWN,    /* A newer hub has sent another word, or it is no booking. */
};

/* The word in JSON and SQL, and in the message group booking_state. It is "" for UNKNOWN. */
const char *booking_status_word(enum booking_status status);
enum booking_status booking_status_of(const char *word);
/* The status to show at `now`, given the word that was stored or sent. */
enum booking_status booking_status_at(const char *word, bool is_offered, instant ends_at,
                                      instant now);

/* The holder is expected or waits for a place, and has not checked in. */
bool booking_is_open(enum booking_status status);
/* It is open or checked in. */
bool booking_is_current(enum booking_status status);
/* It is booked, offered or checked in. */
bool booking_has_place(enum booking_status status);
/* The station cancelled it: it was called off, or its offer lapsed. */
bool booking_is_taken_away(enum booking_status status);
/* The holder cancelled it, or let its offer lapse. */
bool booking_is_given_up(enum booking_status status);
/* The holder or the station cancelled it. */
bool booking_is_cancelled(enum booking_status status);
/* The state that the rules see. It is REFUSED for OVER and UNKNOWN, which allow no move. */
enum booking_state booking_find_stored(enum booking_status status);
/* The facts for a move, given the word of a status. `has_room`: there is a place for a visitor who
 * was marked as absent or is waiting. */
struct booking_move_facts booking_guest_facts(const char *state, bool has_room, instant starts_at,
                                              instant ends_at);
/* The verdict that a new slip or code of the booking carries. */
enum verdict_code booking_slip_verdict(enum booking_status status);

#endif
