/* People who have booked, as staff at the counter see them: who comes today, and who has to be told
 * of a change (要通知的人). Names and phone numbers are sealed; whoever opens them is the caller's
 * to judge (service/staff_api/desk.h). */
#ifndef FEATURES_BOOKING_GUEST_H
#define FEATURES_BOOKING_GUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "core/domain/member.h"
#include "core/store/store.h"

/* What came of telling them; of who was offered a place from the waiting list also what they said:
 * COMING, the place is theirs, DECLINED, it goes to the next. */
#define TOLD_LIST(X)                                                                               \
    X(TOLD, "told")                                                                                \
    X(UNREACHED, "unreached")                                                                      \
    X(LATER, "later")                                                                              \
    X(COMING, "coming")                                                                            \
    X(DECLINED, "declined")

/* Only the hub gives this result. It takes back its own "told", whose text has not arrived. The
 * body's `seen_at` is when the resident was told before that, or 0. */
#define TOLD_UNDELIVERED "undelivered"

/* With the field `to`, OP_TELL counts for the whole call. The field names the station whose list
 * staff have read, or has this word. */
#define TOLD_AT_ALL_STATIONS "*"

struct guest_row {
    char ticket[TICKET_SIZE];
    char programme[CONTENT_ID_SIZE];
    char state[16];             /* a booking_status_word or a request's state, with unsent moves */
    bool is_request;            /* else a booking */
    instant starts_at, ends_at; /* of a request: when it was filed, and 0 */
    int32_t seats;
    instant turn_at;  /* their own time within the session; 0: none */
    instant comes_at; /* as own_time.h has it; of a request, when it was filed */
    int32_t people;   /* its seats, or those who have come if staff have counted them */
    int32_t guests;   /* of a room; 0: not asked */
    char purpose[CONTENT_ID_SIZE];
    bool has_room;            /* absent or waiting, and staff can let them in */
    bool may_have_scanned;    /* absent, but a kiosk has yet to sync (absence_hold.h) */
    const unsigned char *box; /* in the arena; NULL: nothing is sealed */
    size_t box_len;
};
/* Those who come on the day of `now` to what takes place at the station, "": at each. By time. */
size_t guest_today(struct store *store, const char *station, instant now, struct arena *arena,
                   struct guest_row *out, size_t max);
/* What else somebody may have a slip of: bookings of days to come, then requests that are open,
 * then those that were settled within a month and await an answer. */
size_t guest_others(struct store *store, const char *station, instant now, struct arena *arena,
                    struct guest_row *out, size_t max);
/* Any of them by its ticket; false: it is not here. */
bool guest_find(struct store *store, const char *ticket, struct arena *arena,
                struct guest_row *out);

struct concerned_row {
    char ticket[TICKET_SIZE];
    char programme[CONTENT_ID_SIZE], session[CONTENT_ID_SIZE];
    /* The start that they know (heard.h). It is `starts_at` if they believe that the session is
     * off, and 0 if they waited for a place and have one now. */
    instant was_at;
    instant planned_at; /* an old start that they know and that `was_at` does not give; else 0 */
    instant starts_at, ends_at; /* as it is now */
    instant turn_at;            /* their own time, if it is later than the start; else 0 */
    bool lacks_turn;            /* They have their places, but fit into no turn. */
    bool lacks_end;             /* They expect another end, or got their place after the start. */
    bool lacks_place;           /* They would go to another place. */
    bool is_over;               /* The session has passed, and so has the time that they know. */
    bool is_told;               /* Nothing is left to tell them. */
    bool is_called_off, is_waiting, has_phone;
    bool is_private; /* Its programme is confidential, or no longer known. */
    int64_t holder;  /* as in struct change_row */
    size_t person;   /* from 1; the rows of one person follow each other */
    int32_t seats;
    char result[12]; /* of the last try to tell them, "" none */
    instant tried_at;
    int32_t answer_hours; /* so long they have to say whether they come, once told; 0: not asked */
    instant answer_by;    /* they were told, and have until then; 0: not yet */
};
/* The changed bookings whose holders were told or have to be. People who were never told stay for a
 * week after their session, at the end. The caller frees *out. */
size_t guest_changed(struct store *store, const char *station, instant now,
                     struct concerned_row **out);
/* Turns a start of the row's session into the time that its holder was given. 0 stays 0. */
instant guest_own_time(const struct concerned_row *row, instant starts_at);
/* The time to which the holder's has changed, or 0 if she has lost hers and got no other. */
instant guest_new_time(const struct concerned_row *row);
/* Whether one result of a call counts for both. An offer of a place needs an answer of its own. */
bool guest_is_same_call(const struct concerned_row *a, const struct concerned_row *b);
/* Those of them whom nobody has told yet what is true now, or who have yet to answer. */
size_t guest_concerned(struct store *store, const char *station, instant now,
                       struct concerned_row *out, size_t max);
/* A `max` that is large enough for a list of guests to be whole. */
size_t guest_room(struct store *store, instant now);

#endif
