/* Generates random content objects from the schema's table of keys alone, so that a new key is
 * tested without a change here. */
#ifndef FEATURES_OBJECTS_INVENT_H
#define FEATURES_OBJECTS_INVENT_H

#include "features/studio/objects.h"
#include "system/sim/rng.h"

struct inventor {
    struct rng rng;
    struct arena *arena;
    /* an editor session whose content has the objects that generated references can name */
    const struct studio *studio;
    enum content_kind kind;
    day_number first_day; /* generated dates lie within a few weeks after this day */
};

/* Gives the object its required keys. Each other key is given a new value or removed with a chance
 * of `per_mille` in a thousand. */
void invent_keys(struct inventor *inventor, json_t *object, int per_mille);
/* Removes or regenerates the value at `path`, which a validation error has named, so that the
 * object may pass the next check. */
void invent_repair(struct inventor *inventor, json_t *object, const char *path);

#endif
