/* What the hub assumes about dangers where the content does not say. 报警畅通 and `yizhanctl check`
 * show it, so that an editor can correct it. */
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
