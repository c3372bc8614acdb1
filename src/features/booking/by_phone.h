/* Bookings that residents make on their own phones, and the places that are reserved for the kiosk.
 */
#ifndef FEATURES_BOOKING_BY_PHONE_H
#define FEATURES_BOOKING_BY_PHONE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* SQL about `booking b` and its `op o`: the booking was made, moved to another date or enlarged on
 * the holder's phone. The note of a 'rebook' event is the former date, the former number of people,
 * or empty for a new time slot. */
#define BY_PHONE_SQL                                                                               \
    "(coalesce(o.body ->> 'via', '') = 'phone' OR EXISTS (SELECT 1 FROM ticket_event e"            \
    "  JOIN op c ON c.n = e.turn / 1024 WHERE e.ticket = b.ticket AND e.kind = 'rebook'"           \
    "  AND c.body ->> 'via' = 'phone' AND CASE WHEN e.kind <> 'rebook' OR e.note = '' THEN 0"      \
    "   WHEN instr(e.note, '-') > 0 THEN 1 ELSE b.seats - CAST(e.note AS INTEGER) END > 0))"

/* Adds to the booking rule's `facts` the limits on bookings made on residents' phones. Only the hub
 * knows how many places such bookings hold. `changed` is a ticket to leave out of the count, or
 * "". */
void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     const char *changed, struct booking_facts *facts);

/* A change that a booking's holder has made on a phone. */
struct phone_change {
    enum op_kind kind;
    instant at;
    /* the date that the change is about; for a changed booking, the newly chosen one */
    instant date_at;
    int32_t seats;  /* the seats of a changed booking */
    bool is_number; /* True if the holder has corrected the phone number. */
    /* True if the holder has named a person to collect a child, or corrected the holder's own
     * name. */
    bool is_adult;
};
/* Lists, on the hub, the changes made by phone to any date on the ticket's slip, the earliest
 * first. Returns their number. */
size_t by_phone_list_changes(struct store *store, const char *ticket, struct arena *arena,
                             struct phone_change **out);

#endif
