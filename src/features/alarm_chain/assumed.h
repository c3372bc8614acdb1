/* Lists the hub's assumptions about dangers on which the content is silent. The page 报警畅通
 * (alarm readiness) and `yizhanctl check` show them, so that an editor can correct them. */
#ifndef FEATURES_ALARM_CHAIN_ASSUMED_H
#define FEATURES_ALARM_CHAIN_ASSUMED_H

#include "core/content/catalogue/catalogue.h"

struct assumption {
    const char *text; /* a whole sentence */
    const char *key;  /* the object's id, and the key that would say the same */
    const struct assumption *next;
};

/* Those of one station, or of all with "". They lie in the arena. NULL: there are none. */
const struct assumption *assumed_list(const struct catalogue *catalogue, const char *station,
                                      enum lang lang, struct arena *arena);

#endif
