/* What erasing a person's data does to a record, such as a request or booking, that is still
 * open. */
#ifndef FEATURES_DATA_RIGHTS_FATE_H
#define FEATURES_DATA_RIGHTS_FATE_H

#include "core/store/store.h"

struct json_t;

enum rights_fate {
    FATE_CLOSED,    /* Nothing is open. */
    FATE_LEAVES,    /* A resident leaves the register. */
    FATE_UNWATCHED, /* A resident leaves the register, and their care ends. */
    FATE_WITHDRAWN,
    /* The request goes on, because work on it has begun or it is about a public place. */
    FATE_GOES_ON,
    FATE_CANCELLED,
    FATE_ENDED, /* An offer, a volunteer's entry or a post is ended. */
    /* Records with the following fates cannot be erased yet. */
    FATE_LENT,
    FATE_PRESENT,
    FATE_ALERT,
    FATE_COUNT
};

/* Returns the last part of the key of the message that explains this fate. */
const char *rights_fate_word(enum rights_fate fate);
bool rights_fate_holds(enum rights_fate fate);

/* Returns what erasure would do to the record that was created by the op in row `op`. `person` is
 * the resident's id for a resident's record, and otherwise "". If `endings` is not NULL, the ops
 * that close the record are added to that array, each as [kind, body]. */
enum rights_fate rights_fate_find(struct store *store, int64_t op, const char *person, instant now,
                                  struct json_t *endings);

#endif
