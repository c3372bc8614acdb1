/* Keeps or restores the tiles, pages and forms that several programmes share. These stay or return
 * with every programme that uses them, whichever publication has brought or removed them. */
#ifndef FEATURES_PUBLISHING_SHARING_H
#define FEATURES_PUBLISHING_SHARING_H

#include "features/publishing/overlap.h"

/* Puts back into `edits` the edits of the tiles and objects that a dropped programme shares with
 * one that still returns. `edits` is what overlap_drop_overtaken has left of `recorded`. */
void sharing_bring_back(const struct mechanism *const *features, const json_t *in_force,
                        const json_t *recorded, json_t *edits);
/* Makes the station accept again, in `after`, the request forms that it stopped accepting along
 * with the shared objects that have now returned. */
void sharing_accept_forms(const json_t *in_force, const json_t *recorded, json_t *after);
/* Moves the edits that a programme added later relies on from the ending publication to that
 * programme's publication, so that they are not undone. If `store` is not NULL, the later
 * publications that change are written. */
void sharing_hand_down(struct store *store, const struct mechanism *const *features,
                       const json_t *in_force, const struct publication_row *ending,
                       struct publication_rows others);

#endif
