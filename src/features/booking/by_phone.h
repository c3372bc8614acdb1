/* Bookings that residents make on their own phones, and the places that are reserved for the kiosk.
 */
#ifndef FEATURES_BOOKING_BY_PHONE_H
#define FEATURES_BOOKING_BY_PHONE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Of `booking b` and its `op o`: a phone has made, moved or enlarged it. The note of a change is
 * the former date, the former number of people, or empty for a turn. */
#define BY_PHONE_SQL                                                                               \
    "(coalesce(o.body ->> 'via', '') = 'phone' OR EXISTS (SELECT 1 FROM ticket_event e"            \
    "  JOIN op c ON c.n = e.turn / 1024 WHERE e.ticket = b.ticket AND e.kind = 'rebook'"           \
    "  AND c.body ->> 'via' = 'phone' AND CASE WHEN e.kind <> 'rebook' OR e.note = '' THEN 0"      \
    "   WHEN instr(e.note, '-') > 0 THEN 1 ELSE b.seats - CAST(e.note AS INTEGER) END > 0))"

/* Adds to the facts that the visitor asks by phone. Only the hub knows which places phones hold.
 * `changed` is a ticket to leave out, or "". */
void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     const char *changed, struct booking_facts *facts);

/* A change that the holder has made on her phone. */
struct phone_change {
    enum op_kind kind;
    instant at;
    instant date_at; /* the date that it is about; of a changed booking, the one that she chose */
    int32_t seats;   /* of a changed booking */
    bool is_number;  /* She has corrected her phone number. */
    bool is_adult;   /* She has named a collector, or corrected her own name. */
};
/* Hub: lists those to any date on the ticket's slip, the earliest first. Returns their number. */
size_t by_phone_list_changes(struct store *store, const char *ticket, struct arena *arena,
                             struct phone_change **out);

#endif
