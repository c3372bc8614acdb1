/* Keeps what stopping a programme removes, and puts it back. The pieces are in the key `kept` of
 * the programmes' records (service/setup/origin.h), each as the text of a JSON object:
 *
 *   of      KIND/ID of the object
 *   path    the keys and the names of list entries that lead to the value; none for a whole object
 *   after   only for an entry of a list: the names of the entries before it, the nearest first
 *   value   none for a shared form, which the station declines instead of removing it
 *
 * A piece that cannot be read stays where it is, and is never put back. */
#ifndef SERVICE_SETUP_STOPPING_KEPT_H
#define SERVICE_SETUP_STOPPING_KEPT_H

#include "features/publishing/kept_follow.h"

/* Puts the pieces of all records back into the copy, except single tiles. The records keep them. */
void kept_restore(json_t *content, const char *station);
/* Puts the tiles back, whether or not their home screens have room. */
void kept_restore_tiles(json_t *content, const char *station);

struct keeping {
    const char *station;
    const char *programme; /* Its record gets the pieces that no record has yet. */
    const json_t *before;  /* the content before this change */
    const json_t *grown;   /* the objects that an installer has changed since they were put back */
    const json_t *full;    /* the content with all pieces put back */
};
/* Makes the records in `after` keep all that it lacks of the full content. */
void kept_store(const struct keeping *keeping, json_t *after);

#endif
