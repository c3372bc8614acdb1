/* Bookings follow the programme. Whenever there is new content, the hub compares it with every
 * booking that is not over (promise.h), and makes an op of each difference. The ticket's event is:
 *
 *   moved       The booking has another start.
 *   resized     It has another length. The note has the hours that it had.
 *   relocated   It has another place.
 *   called_off  It is cancelled, because the session falls out or its series has other days now.
 *               Nobody is moved to a date that they did not choose.
 *   held        It takes place after all, and the holder gets back what they had.
 *
 * Each holder becomes a row for staff. */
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
    int32_t turn_s; /* If positive, their own time is so long after the start. */
    bool is_called_off;
    bool is_relocated; /* Their slip has another place. */
    bool is_resized;   /* Its length has changed. */
    bool has_phone;    /* and may be called */
    int32_t seats;
    int64_t holder; /* equal for the bookings of one phone number, or else of one slip */
    bool is_waiting;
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
