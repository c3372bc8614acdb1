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

/* Puts everything that stopped programmes have saved in their records back into the content, except
 * single home screen tiles. The records keep their saved pieces. */
void kept_restore(json_t *content, const char *station);
/* Puts the home screen tiles that stopped programmes have saved back into the content, whether or
 * not their home screens have room. */
void kept_restore_tiles(json_t *content, const char *station);

struct keeping {
    const char *station;
    /* The programme whose record gets those removed pieces of content that no record has saved
     * yet. */
    const char *programme;
    const json_t *before; /* the content before this change */
    const json_t *grown;  /* the objects that an installer has changed since they were put back */
    const json_t *full;   /* the content with all saved pieces put back */
};
/* Saves everything that `after` lacks of the full content in the programmes' records in `after`, so
 * that a restart can put it back. */
void kept_store(const struct keeping *keeping, json_t *after);

#endif
