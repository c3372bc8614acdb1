/* Bookings follow the programme. Whenever there is new content, the hub holds the sessions that are
 * not over and that people have booked against it, by the ids on their slips, and makes an op
 * (change) of each difference.
 *
 * Another time: the session and its tickets move there.
 *
 * Another place: its tickets get the event "relocated".
 *
 * It falls out, or its series takes place on other days by now: its tickets are cancelled, with the
 * event "called_off". Nobody is moved to a date that they did not choose.
 *
 * It takes place after all: they get back what they had, with the event "held".
 *
 * What was over when the content changed stays as it was. Everybody concerned is a row for staff.
 */
#ifndef FEATURES_BOOKING_CHANGE_H
#define FEATURES_BOOKING_CHANGE_H

#include <stdbool.h>
#include <stddef.h>

#include "core/store/store.h"

/* A party that was told another time than is true now. */
struct change_row {
    char ticket[TICKET_SIZE];
    char programme[CONTENT_ID_SIZE], session[CONTENT_ID_SIZE];
    instant was_at; /* as their slip says */
    instant starts_at, ends_at;
    bool is_called_off;
    bool is_relocated; /* Their slip has another place. */
    bool has_phone;    /* and may be called */
    int32_t seats;
    bool is_offered;   /* they have yet to say whether they come … */
    instant answer_by; /* … by then; 0: no time runs */
};
/* Those whose session is still to come, the earliest first. Returns how many, at most max. Who was
 * offered a place hears of its time with that. */
size_t change_list(struct store *store, instant now, struct change_row *out, size_t max);
/* The same of those whose slip says that they wait, who have their places by now and have not said
 * at a terminal that they come; was_at is 0. */
size_t change_list_promoted(struct store *store, instant now, struct change_row *out, size_t max);
/* Both lists whole, one after the other. The caller frees *out. */
size_t change_list_all(struct store *store, instant now, struct change_row **out);
/* The same for the sessions that end after `since`, with the people who did not come to them. */
size_t change_list_since(struct store *store, instant since, struct change_row **out);
/* Whether the session's bookings have yet to follow the content, so that these lists lack them. */
bool change_is_pending(struct store *store, const char *session, instant now);

#endif
