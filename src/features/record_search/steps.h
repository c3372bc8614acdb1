/* The texts of steps that a search has met on its way back through the index. A request is older
 * than its steps, so they are all here when the search reaches it. */
#ifndef FEATURES_RECORD_SEARCH_STEPS_H
#define FEATURES_RECORD_SEARCH_STEPS_H

#include "base/arena.h"
#include "features/record_search/block.h"

struct json_t;

/* It begins zeroed. */
struct met_steps {
    struct json_t *latest; /* by ticket: the place in `all` of the text that was met last */
    struct buf all;
};

/* The text is copied into the arena. */
void met_steps_add(struct met_steps *steps, const struct record *step, struct arena *arena);
bool met_steps_has(const struct met_steps *steps, const char *ticket);
/* Appends the texts about this request. Unless `author` is NULL, they are only that member's. */
void met_steps_put(const struct met_steps *steps, const char *ticket, const char *author,
                   struct buf *out);
void met_steps_forget(struct met_steps *steps, const char *ticket);
/* Gives the id, station and subject of a request that has texts here. False: there is none. */
bool met_steps_find_any(const struct met_steps *steps, struct record *out);
void met_steps_fini(struct met_steps *steps);

#endif
