/* Lists one resident's requests, bookings, loans and care visits at the station.
 *
 * Tickets name no resident, so they are found by the phone number in the register, and only until
 * their personal data is erased. Families share numbers, so the name on a ticket is compared with
 * the resident's, though it is never shown. Wishes that were noted on a care visit count too.
 * Confidential tickets are never listed or counted, and neither are those of other stations. */
#ifndef SERVICE_STAFF_API_RESIDENT_HISTORY_H
#define SERVICE_STAFF_API_RESIDENT_HISTORY_H

#include "core/crypto/personal.h"
#include "service/staff_api/resident.h"

enum history_kind { HISTORY_REQUEST, HISTORY_BOOKING, HISTORY_LOAN, HISTORY_VISIT, HISTORY_KINDS };

struct history_entry {
    enum history_kind kind;
    /* when the request was filed, the booking begins, the item was lent, or the visit was made */
    instant at;
    int64_t op;
    const char *ticket;  /* "" for a visit */
    const char *subject; /* the id of an event, room or item; for a visit, how it was made */
    /* a booking's displayed status; out, back or lost for a loan; a visit's result */
    const char *state;
    const char *member; /* who made the visit, or "" */
    instant due_at;     /* when a loan is due */
    int32_t seats;
    bool is_uncertain; /* The ticket has the resident's phone number, but not their whole name. */
};

struct resident_history {
    struct history_entry *all; /* the latest first */
    size_t n, counts[HISTORY_KINDS];
    /* The number of tickets that are left out because they have the resident's phone number but
     * another name. */
    size_t of_others;
};

/* Reads a resident's history, which takes tens of milliseconds if the resident has a phone number.
 * Unless it returns OK, tickets could not be searched, and *out has only the other entries. */
enum status resident_history_read(struct resident *resident, const struct contact_cost *cost,
                                  struct resident_history *out) MUST_CHECK;

#endif
