/* Random objects that are made from the table of content keys alone, so that a new key is tried
 * without a change here. */
#ifndef FEATURES_OBJECTS_INVENT_H
#define FEATURES_OBJECTS_INVENT_H

#include "features/studio/objects.h"
#include "system/sim/rng.h"

struct inventor {
    struct rng rng;
    struct arena *arena;
    const struct studio *studio; /* has the objects that references can name */
    enum content_kind kind;
    day_number first_day; /* dates lie within a few weeks after it */
};

/* Gives the object its required keys and, with this chance in a thousand, a new value or none for
 * each other key. */
void invent_keys(struct inventor *inventor, json_t *object, int per_mille);
/* Changes the value that a problem's path names, so that the object may pass the next check. */
void invent_repair(struct inventor *inventor, json_t *object, const char *path);

#endif
