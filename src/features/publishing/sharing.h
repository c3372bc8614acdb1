/* Keeps or restores the tiles, pages and forms that several programmes share. These stay or return
 * with every programme that uses them, whichever publication has brought or removed them. */
#ifndef FEATURES_PUBLISHING_SHARING_H
#define FEATURES_PUBLISHING_SHARING_H

#include "features/publishing/overlap.h"

/* `edits` is what overlap_drop_overtaken has left of `recorded`. Puts back the edits of the tiles
 * and objects that a dropped programme shares with one that still returns. */
void sharing_bring_back(const struct mechanism *const *features, const json_t *in_force,
                        const json_t *recorded, json_t *edits);
/* Accepts again, in `after`, the forms that went with the shared objects that have now returned. */
void sharing_accept_forms(const json_t *in_force, const json_t *recorded, json_t *after);
/* Moves the edits that a later programme relies on from the ending row to that programme's row.
 * With a store, the later rows that change are written. */
void sharing_hand_down(struct store *store, const struct mechanism *const *features,
                       const json_t *in_force, const struct publication_row *ending,
                       struct publication_rows others);

#endif
