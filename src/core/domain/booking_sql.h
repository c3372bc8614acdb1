/* The conditions and values of booking_status.h as SQL expressions on the row `booking b`. None of
 * them depends on the current time. */
#ifndef CORE_DOMAIN_BOOKING_SQL_H
#define CORE_DOMAIN_BOOKING_SQL_H

#define BOOKING_OPEN_STATES "'booked', 'waiting', 'provisional'"
#define BOOKING_IS_OPEN "b.state IN(" BOOKING_OPEN_STATES ")"
#define BOOKING_IS_CURRENT "b.state IN(" BOOKING_OPEN_STATES ", 'checked_in')"
#define BOOKING_HAS_PLACE "b.state IN('booked', 'checked_in')"
/* True if the statistics count the booking, whether or not its holder came. */
#define BOOKING_IS_COUNTED "b.state IN('booked', 'checked_in', 'missed')"
/* True if the booking is on the list by which staff check visitors in. */
#define BOOKING_IS_LISTED "b.state NOT IN('cancelled', 'refused')"

/* The number of people in the booking's party, or the number who came if staff have counted
 * them. */
#define BOOKING_PEOPLE                                                                             \
    "CASE WHEN b.state = 'checked_in' AND b.came > 0 THEN b.came ELSE b.seats END"

/* The time by which lists sort and date the booking: the session's start plus the offset of the
 * holder's time slot, if any. own_time.h has the time that the holder is told. */
#define BOOKING_OWN_TIME "b.starts_at + CASE WHEN b.turn_s > 0 THEN b.turn_s ELSE 0 END"

/* The kind of the booking's last event. For a cancelled booking, it tells why it was cancelled. */
#define BOOKING_LAST_EVENT                                                                         \
    "(SELECT e.kind FROM ticket_event e WHERE e.ticket = b.ticket ORDER BY e.turn DESC LIMIT 1)"
#define BOOKING_WAS_CALLED_OFF "(b.state = 'cancelled' AND " BOOKING_LAST_EVENT " = 'called_off')"
#define BOOKING_HAS_LAPSED "(b.state = 'cancelled' AND " BOOKING_LAST_EVENT " = 'lapse')"
/* The status word of the booking, to be passed to booking_status_at. */
#define BOOKING_SHOWN_WORD                                                                         \
    "CASE WHEN " BOOKING_WAS_CALLED_OFF " THEN 'called_off' WHEN " BOOKING_HAS_LAPSED              \
    " THEN 'lapsed'"                                                                               \
    " WHEN b.state = 'booked' AND b.is_offered <> 0 THEN 'offered' ELSE b.state END"

/* True if the session was called off after the holder had come. The booking then stays checked
 * in. */
#define BOOKING_IS_CUT_SHORT                                                                       \
    "(b.state = 'checked_in' AND 'called_off' = coalesce((SELECT e.kind FROM ticket_event e"       \
    " WHERE e.ticket = b.ticket AND e.kind IN('called_off', 'held', 'check_in')"                   \
    " ORDER BY e.turn DESC LIMIT 1), ''))"
#define BOOKING_IS_OFF "(b.state = 'cancelled' OR " BOOKING_IS_CUT_SHORT ")"

#endif
