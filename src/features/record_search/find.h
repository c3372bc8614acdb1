/* The staff's one search over residents, requests, bookings and loans. Hub only.
 *
 * A staff member matches only what they may read, which includes what they typed. The exception is
 * the phone number: as at a kiosk, whoever says it finds the station's tickets. Confidential
 * tickets are found only by their number.
 */
#ifndef FEATURES_RECORD_SEARCH_FIND_H
#define FEATURES_RECORD_SEARCH_FIND_H

#include "base/arena.h"
#include "core/content/catalogue/text.h"
#include "core/domain/member.h"
#include "features/record_search/block.h"

struct record_search {
    struct store *store;
    const struct hub_keys *keys;
    const struct member *member;
    instant now;
    struct arena *arena;       /* The arena receives the typed words, so its owner must wipe it. */
    size_t most[RECORD_KINDS]; /* how many of each kind are wanted */
};

struct record_hits {
    struct record_hit {
        const char *id; /* a ticket number, or a resident's id */
        /* The record matched by its encrypted data, so showing it must be recorded as an access. */
        bool is_personal;
        /* today's bookings and residents with exactly the typed name first, then the newest first
         */
    } *all;
    size_t n;
    bool has_more;
};

struct record_results {
    struct record_hits of[RECORD_KINDS];
    /* The search text was a ticket number, or the code on a receipt or an item's label. */
    bool is_by_number;
    bool is_whole; /* false: older records were not searched, because the index is being made */
    /* If the search text is the label code of an item that was never lent: that code and the item's
     * name. Otherwise `unlent_code` is NULL. */
    const char *unlent_code;
    struct text unlent_name;
};

struct record_results record_search_run(const struct record_search *search, const char *typed);

/* The details of a loan that a list of search results shows. The strings are in the arena. */
struct record_loan {
    const char *name, *code;
    instant lent_at, due_at, returned_at;
    bool is_lost;
};
bool record_search_read_loan(const struct record_search *search, const char *ticket, enum lang lang,
                             struct record_loan *out);

#endif
