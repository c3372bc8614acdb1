/* What the holder of a booking knows of its session: what they were last told, or else what their
 * slip says. The hub keeps this like the staff's items: a rebuild neither clears nor writes it. */
#ifndef FEATURES_BOOKING_HEARD_H
#define FEATURES_BOOKING_HEARD_H

#include <stdbool.h>

#include "core/store/store.h"

struct application;

/* The event of a ticket whose session has got another place, and the kind of its staff item. */
#define EVENT_RELOCATED "relocated"
/* The event of a booking that has got another length. Its note has the hours that it had. */
#define EVENT_RESIZED "resized"

/* Conditions on table booking as b. */
#define BOOKING_IS_RESIZED                                                                         \
    "EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = b.ticket AND e.kind = 'resized')"
/* The holder has checked in since the last change of the start or the place, and so knows both. */
#define BOOKING_HAS_COME_SINCE                                                                     \
    "(b.state = 'checked_in' AND 'check_in' = coalesce((SELECT e.kind FROM ticket_event e"         \
    " WHERE e.ticket = b.ticket"                                                                   \
    " AND e.kind IN('moved', 'called_off', 'held', 'relocated', 'check_in')"                       \
    " ORDER BY e.turn DESC LIMIT 1), 'check_in'))"

struct heard {
    instant at;         /* when they were last told; 0: never */
    instant printed_at; /* the start that their slip shows */
    instant starts_at;  /* the start that they know */
    bool is_off;        /* They believe that it is called off. */
    bool may_think_off; /* It was called off since they were told, and they may have read that. */
    bool lacks_place;   /* They would go to another place. */
    bool lacks_end;     /* They expect another end, even if they hear the new start. */
    bool lacks_promotion;
};
struct heard heard_read(struct store *store, const char *ticket);
/* Whether they know what is true of a session with this start. */
bool heard_is_true(const struct heard *heard, bool is_called_off, instant starts_at);

/* In the effect of OP_TELL: the holder was reached. They have heard what was true when staff read
 * the list, which is at the body's `seen_at` or else at the time of the op. */
void heard_note(struct application *application, const char *ticket);
/* In the effect of OP_TELL: the last telling did not reach the holder. They know only what was true
 * at the body's `seen_at`, or what their slip says if that is 0. */
void heard_take_back(struct application *application);

#endif
