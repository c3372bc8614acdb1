/* People who have booked, as staff at the counter see them: who comes today, and who has to be told
 * of a change (要通知的人). Names and phone numbers are sealed; whoever opens them is the caller's
 * to judge (service/staff_api/desk.h). */
#ifndef FEATURES_BOOKING_GUEST_H
#define FEATURES_BOOKING_GUEST_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "core/domain/member.h"
#include "core/domain/terms.h"
#include "core/staff/member.h"
#include "core/store/store.h"

/* What came of telling them; of who was offered a place from the waiting list also what they said:
 * COMING, the place is theirs, DECLINED, it goes to the next. */
#define TOLD_LIST(X)                                                                               \
    X(TOLD, "told")                                                                                \
    X(UNREACHED, "unreached")                                                                      \
    X(LATER, "later")                                                                              \
    X(COMING, "coming")                                                                            \
    X(DECLINED, "declined")

/* Only the hub gives this result. It takes back its own "told", whose text has not arrived. That op
 * has the `terms` that the text named, and the time of the change that it was `about`. */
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

/* After so many unanswered calls, a person is folded away on the list of people to tell. */
enum { TOLD_TRIES_MAX = 3 };

/* One ticket on the list of people to tell. */
struct concerned_row {
    char ticket[TICKET_SIZE];
    char programme[CONTENT_ID_SIZE], session[CONTENT_ID_SIZE]; /* A request has no session. */
    bool is_request;
    struct ticket_terms known, truth;
    unsigned news;   /* the terms that differ */
    bool is_due;     /* It makes a row. Other news is only told together with such a ticket's. */
    bool is_over;    /* The time that it is about has passed, and so has the one that she knows. */
    bool is_told;    /* Nothing is left to tell her. */
    bool is_private; /* Its programme is confidential, or no longer known. */
    bool has_phone;
    bool is_given_up; /* TOLD_TRIES_MAX calls about this news have gone unanswered. */
    bool is_folded;   /* That holds for all the person's rows that are due. */
    int64_t holder;   /* equal for the tickets of one phone number, or else of one slip */
    size_t person;    /* from 1; the rows of one person follow each other */
    int32_t seats;
    instant changed_at; /* when the station last changed the ticket's terms */
    char result[12];    /* of the last try to tell her, "" none */
    instant tried_at;
    int32_t answer_hours; /* so long she has to say whether she comes, once told; 0: not asked */
    instant answer_by;    /* she was told, and has until then; 0: not yet */
    struct matter_facts facts; /* of a request, after guest_prepare_rights */
};
/* The tickets whose holders have to be told something, and the coming bookings whose holders were.
 * Urgent news is due at once, and other news after a working day if she can be reached. It stays
 * until her number is erased. Without a number, or once staff have given up, it stays only until
 * its time has passed. Folded people come last. The caller frees *out. */
size_t guest_changed(struct store *store, const char *station, instant now,
                     struct concerned_row **out);
/* The closed requests whose news this member is to tell, also if it is not due yet. These calls
 * need a hand-over of their own: an open request takes its call along, and all colleagues have the
 * calls about bookings. The caller frees *out. */
size_t guest_list_own_calls(struct store *store, const char *member, instant now,
                            struct concerned_row **out);
/* Reads once what guest_keep_untold would otherwise read for each member. */
void guest_prepare_rights(struct store *store, struct concerned_row *rows, size_t n);
/* Keeps the rows that are on this member's list, and returns their number. NULL may see all. */
size_t guest_keep_untold(struct store *store, const struct member *member,
                         struct concerned_row *rows, size_t n);
/* Returns the number of people who have these rows. */
size_t guest_count_people(const struct concerned_row *rows, size_t n);
/* Returns the number of people on this member's list, including the folded ones. */
size_t guest_count_untold(struct store *store, const struct member *member, instant now);
/* Whether one result of a call counts for both. An offer of a place needs an answer of its own. */
bool guest_is_same_call(const struct concerned_row *a, const struct concerned_row *b);
/* A booking whose holder has yet to learn of a change. */
struct guest_unaware {
    const char *ticket;
    bool is_given_up;
    const struct guest_unaware *next;
};
/* Returns those of a session, or NULL. */
const struct guest_unaware *guest_list_unaware(struct store *store, const char *session,
                                               struct arena *arena);
/* A `max` that is large enough for a list of guests to be whole. */
size_t guest_room(struct store *store, instant now);

#endif
