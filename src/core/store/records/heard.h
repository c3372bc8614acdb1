/* The hub's record of the facts, such as time and place, that each ticket's holder was last told,
 * beside the current facts (the terms of core/domain/terms.h). A difference between the two is
 * "news". features/news/showings.c keeps both up to date. A rebuild neither clears nor writes this
 * record, and no derived row reads it. The rules read it only to hand the duty to phone the holder
 * to another staff member, and to let that member open the request. */
#ifndef CORE_STORE_RECORDS_HEARD_H
#define CORE_STORE_RECORDS_HEARD_H

#include "base/arena.h"
#include "core/domain/terms.h"
#include "core/store/store.h"

struct query;

/* The columns of `holder_terms h` that heard_take reads, and a condition that the table's index
 * serves. The condition holds for a ticket whose holder has yet to be told of a change, and for a
 * changed booking that ends after ?1. */
#define HEARD_COLUMNS                                                                              \
    "h.known, h.truth, h.shown_at, h.changed_at, h.since, h.texted_at, h.tries, h.result,"         \
    " h.tried_at"
enum { HEARD_COLUMNS_N = 9 };
#define HEARD_IS_LISTED "h.listed_until > ?1 AND h.listed_until <> 0"
/* SQL for the staff member who must tell the holder of `request r` about a change. */
#define HEARD_CALLER "coalesce(nullif(h.caller, ''), r.owner)"

/* In a ticket's history, an attempt to reach its holder is an event whose kind is this prefix and
 * the attempt's result. */
#define HEARD_STEP "tell_"

struct heard {
    struct ticket_terms known, truth;
    unsigned news;    /* the TERM_ bits in which `known` and `truth` differ */
    instant shown_at; /* when the holder last looked or was told; 0 if never */
    /* when the station last changed the ticket's facts; 0 if not since the slip was issued */
    instant changed_at;
    /* since when a change has been waiting to be told to the holder; 0 if nobody needs to pass one
     * on */
    instant since;
    /* If the holder was last informed by text message, the time of the change that it was about.
     * Otherwise 0. */
    instant texted_at;
    int32_t tries; /* unanswered calls since the last change, an hour or more apart */
    /* the result of the last attempt to reach the holder (features/booking/guest.h), or "" */
    char result[12];
    instant tried_at;
};
struct heard heard_take(struct query *row, int first);
/* Reads what the ticket's holder was last told. If the ticket has no such record, returns false and
 * fills `out` with a record in which the holder knows everything. */
bool heard_read(struct store *store, const char *ticket, struct heard *out);
/* Returns a hash of all tickets on staff's list of residents to inform, which changes whenever the
 * record of one of them does. */
uint64_t heard_hash_listed(struct store *store, instant now);
unsigned heard_find_news(struct store *store, const char *ticket);
/* Returns whether the record of what the ticket's holder knows would change if the holder viewed
 * the ticket now. */
bool heard_awaits_look(struct store *store, const char *ticket);
/* Appends the members "unread" and "known_at" to a ticket's JSON, if the ticket has a change that
 * its holder has not seen. */
void heard_put(struct store *store, const char *ticket, struct buf *out);

/* One attempt by staff to tell a ticket's holder of a change. Its texts are in the caller's
 * arena. */
struct heard_try {
    int64_t op;
    instant at;
    const char *member;
    const char *result; /* as in features/booking/guest.h */
};
/* Lists staff's attempts to reach the ticket's holder, the latest first, and returns their
 * number. */
size_t heard_list_tries(struct store *store, const char *ticket, struct arena *arena,
                        struct heard_try **out);

/* ---- in the writer's batch ---- */

/* Records that the ticket's holder has got a slip that states the facts `read`. They replace all
 * that the holder knew before. `truth` is the ticket's current facts. */
void heard_begin(struct store *store, const char *ticket, const struct ticket_terms *read,
                 const struct ticket_terms *truth, instant now);
/* Stores `truth` as the ticket's new current facts, beside those that its holder knows. The caller
 * may have amended `heard->known` since heard_read. */
void heard_follow(struct store *store, const char *ticket, struct heard *heard,
                  const struct ticket_terms *truth, instant now);
/* Records that at the time `seen_at` the ticket's holder saw the facts in `which`, a mask of TERM_
 * bits, with the values that they had then. Does nothing if a later viewing is already recorded. */
void heard_record(struct store *store, const char *ticket, unsigned which, instant seen_at);
/* Like heard_record, for a text message to the holder about the change that was made at
 * `texted_at`. heard_take_back undoes it, so that the holder counts as not informed. */
void heard_record_text(struct store *store, const char *ticket, unsigned which, instant texted_at,
                       instant now);
void heard_take_back(struct store *store, const char *ticket, instant now);
/* Adds an attempt to reach the holder to the ticket's history. Unanswered calls within an hour
 * count once. */
void heard_note_try(struct store *store, const char *ticket, struct heard_try try);
/* Makes this staff member responsible for telling the holder of a closed request about its latest
 * change, until the holder has learnt of it. */
void heard_pass_call(struct store *store, const char *ticket, const char *member);

#endif
