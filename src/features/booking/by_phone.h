/* Bookings that residents make on their own phones, and the places that are reserved for the kiosk.
 */
#ifndef FEATURES_BOOKING_BY_PHONE_H
#define FEATURES_BOOKING_BY_PHONE_H

#include "core/domain/booking.h"
#include "core/store/store.h"

/* Adds to the facts that the visitor asks by phone. Only the hub knows what phones hold: the
 * bookings that a phone has made, moved or enlarged. `changed` is a ticket to leave out, or "". */
void by_phone_gather(struct store *store, const struct bookable *bookable, const char *session,
                     const char *changed, struct booking_facts *facts);

/* A change that the holder has made on her phone. */
struct phone_change {
    enum op_kind kind;
    instant at;
    instant date_at; /* the date that it is about; of a changed booking, the one that she chose */
    int32_t seats;   /* of a changed booking */
    bool is_adult;   /* She has named a collector, or corrected her own name. */
};
/* Hub: lists those to any date on the ticket's slip, the earliest first. Returns their number. */
size_t by_phone_list_changes(struct store *store, const char *ticket, struct arena *arena,
                             struct phone_change **out);

#endif
