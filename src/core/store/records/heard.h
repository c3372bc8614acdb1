/* The hub's record of the facts that each ticket's holder was last told, beside the true facts (the
 * terms of core/domain/terms.h). features/news/showings.c keeps both up to date. A rebuild neither
 * clears nor writes this record, and no derived row reads it. Verdicts read it only to hand a call
 * over, and to let its receiver open the request. */
#ifndef CORE_STORE_RECORDS_HEARD_H
#define CORE_STORE_RECORDS_HEARD_H

#include "base/arena.h"
#include "core/domain/terms.h"
#include "core/store/store.h"

struct query;

/* The columns of `holder_terms h` for heard_take, and a condition that its index serves. The
 * condition holds for a ticket with news, and for a changed booking that ends after ?1. */
#define HEARD_COLUMNS                                                                              \
    "h.known, h.truth, h.shown_at, h.changed_at, h.since, h.texted_at, h.tries, h.result,"         \
    " h.tried_at"
enum { HEARD_COLUMNS_N = 9 };
#define HEARD_IS_LISTED "h.listed_until > ?1 AND h.listed_until <> 0"
/* The member who is to tell the holder of `request r`. */
#define HEARD_CALLER "coalesce(nullif(h.caller, ''), r.owner)"

/* In a ticket's history, the kind of a try to tell its holder is this and the try's result. */
#define HEARD_STEP "tell_"

struct heard {
    struct ticket_terms known, truth;
    unsigned news;      /* the terms that differ */
    instant shown_at;   /* when she last looked or was told; 0: never */
    instant changed_at; /* when the station last changed the terms; 0: not since her slip */
    instant since;      /* when her news arose; 0: nobody is to tell her */
    instant texted_at;  /* the time of the change whose text was the last showing, or 0 */
    int32_t tries;      /* unanswered calls since the last change, an hour or more apart */
    char result[12];    /* of the last try to tell her (features/booking/guest.h), or "" */
    instant tried_at;
};
struct heard heard_take(struct query *row, int first);
/* Returns false, and a record without news, if the ticket has none. */
bool heard_read(struct store *store, const char *ticket, struct heard *out);
/* Returns a hash that changes with the record of any listed ticket. */
uint64_t heard_hash_listed(struct store *store, instant now);
unsigned heard_find_news(struct store *store, const char *ticket);
/* Whether it would change the record if the holder looked at her ticket now. */
bool heard_awaits_look(struct store *store, const char *ticket);
/* Appends the members "unread" and "known_at" of a ticket's JSON, where there is such news. */
void heard_put(struct store *store, const char *ticket, struct buf *out);

/* A try of staff to tell the holder. Its texts lie in the reader's arena. */
struct heard_try {
    int64_t op;
    instant at;
    const char *member;
    const char *result; /* as in features/booking/guest.h */
};
/* Returns the number of the ticket's tries. The latest comes first. */
size_t heard_list_tries(struct store *store, const char *ticket, struct arena *arena,
                        struct heard_try **out);

/* ---- in the writer's batch ---- */

/* She has got a slip that says `read`. It replaces all that she knew. */
void heard_begin(struct store *store, const char *ticket, const struct ticket_terms *read,
                 const struct ticket_terms *truth, instant now);
/* Stores new true terms. `heard->known` may have been amended since heard_read. */
void heard_follow(struct store *store, const char *ticket, struct heard *heard,
                  const struct ticket_terms *truth, instant now);
/* She was shown these terms as they were at `seen_at`. Does nothing after a later showing. */
void heard_record(struct store *store, const char *ticket, unsigned which, instant seen_at);
/* The same for a text about the change at `texted_at`, which heard_take_back undoes. */
void heard_record_text(struct store *store, const char *ticket, unsigned which, instant texted_at,
                       instant now);
void heard_take_back(struct store *store, const char *ticket, instant now);
/* Enters a try in the ticket's history. Unanswered calls within an hour count once. */
void heard_note_try(struct store *store, const char *ticket, struct heard_try try);
/* This member is to tell the news of a closed request, until its holder has learnt it. */
void heard_pass_call(struct store *store, const char *ticket, const char *member);

#endif
