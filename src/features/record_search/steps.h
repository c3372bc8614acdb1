/* The free texts from requests' histories ("steps") that a search has met while reading the index
 * from newest to oldest. A request is older than its history, so they are all here when the search
 * reaches it. */
#ifndef FEATURES_RECORD_SEARCH_STEPS_H
#define FEATURES_RECORD_SEARCH_STEPS_H

#include "base/arena.h"
#include "features/record_search/block.h"

struct json_t;

/* The collected texts. Zero the struct before use. */
struct met_steps {
    /* maps a ticket number to the index in `all` of its text that was met last */
    struct json_t *latest;
    struct buf all;
};

/* Adds one free text from a request's history, copying it into the arena. */
void met_steps_add(struct met_steps *steps, const struct record *step, struct arena *arena);
bool met_steps_has(const struct met_steps *steps, const char *ticket);
/* Appends the texts about this request. Unless `author` is NULL, they are only that member's. */
void met_steps_put(const struct met_steps *steps, const char *ticket, const char *author,
                   struct buf *out);
void met_steps_forget(struct met_steps *steps, const char *ticket);
/* Gives the id, station and subject of any request that has texts here. Returns false if there is
 * none. */
bool met_steps_find_any(const struct met_steps *steps, struct record *out);
void met_steps_fini(struct met_steps *steps);

#endif
