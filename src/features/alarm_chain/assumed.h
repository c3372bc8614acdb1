/* Lists what the hub assumes about danger to life where the content does not say. The page 报警畅通
 * (alarm readiness) and `yizhanctl check` show these assumptions, so that an editor can correct
 * them. */
#ifndef FEATURES_ALARM_CHAIN_ASSUMED_H
#define FEATURES_ALARM_CHAIN_ASSUMED_H

#include "core/content/catalogue/catalogue.h"

struct assumption {
    const char *text; /* a whole sentence */
    const char *key;  /* the object's id, and the content key that would state the assumption */
    const struct assumption *next;
};

/* Lists the assumptions for one station, or for all if `station` is "". The list is in the arena,
 * and is NULL if there are none. */
const struct assumption *assumed_list(const struct catalogue *catalogue, const char *station,
                                      enum lang lang, struct arena *arena);

#endif
