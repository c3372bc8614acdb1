/* The effect that erasing has on a record that is still open. */
#ifndef FEATURES_DATA_RIGHTS_FATE_H
#define FEATURES_DATA_RIGHTS_FATE_H

#include "core/store/store.h"

struct json_t;

enum rights_fate {
    FATE_CLOSED,    /* Nothing is open. */
    FATE_LEAVES,    /* A resident leaves the register. */
    FATE_UNWATCHED, /* The same, and their care ends. */
    FATE_WITHDRAWN,
    FATE_GOES_ON, /* Work on the request has begun, or it is about a public place. */
    FATE_CANCELLED,
    FATE_ENDED, /* an offer, a volunteer or a post */
    /* These records cannot be erased yet. */
    FATE_LENT,
    FATE_PRESENT,
    FATE_ALERT,
    FATE_COUNT
};

/* The last word of the message that explains it. */
const char *rights_fate_word(enum rights_fate fate);
bool rights_fate_holds(enum rights_fate fate);

/* Of the record that the op in this row began. `person` is the id of a resident's record, and else
 * "". If `endings` is not NULL, the ops that end the record are added to that array, each as
 * [kind, body]. */
enum rights_fate rights_fate_find(struct store *store, int64_t op, const char *person, instant now,
                                  struct json_t *endings);

#endif
