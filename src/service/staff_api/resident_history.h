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
    instant at; /* when it was filed, begins, was lent, or was made */
    int64_t op;
    const char *ticket;  /* "" for a visit */
    const char *subject; /* the id of a series, room or item; the way of a visit */
    const char *state;   /* of a booking, as people are told it; out, back or lost; a result */
    const char *member;  /* who made the visit, or "" */
    instant due_at;      /* of a loan */
    int32_t seats;
    bool is_uncertain; /* It has the resident's phone number, but not their whole name. */
};

struct resident_history {
    struct history_entry *all; /* the latest first */
    size_t n, counts[HISTORY_KINDS];
    size_t of_others; /* Tickets that are left out: they have the number, but another name. */
};

/* It takes tens of milliseconds if the resident has a phone number. Unless it returns OK, tickets
 * could not be looked for, and *out has only the rest. */
enum status resident_history_read(struct resident *resident, const struct contact_cost *cost,
                                  struct resident_history *out) MUST_CHECK;

#endif
