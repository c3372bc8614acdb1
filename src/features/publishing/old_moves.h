/* Handles tile moves that release 0.9 recorded. It stored a move as the menu's listed order, with
 * the tile sizes that the move changed. When an earlier move of that menu ended, it rewrote the
 * record without sizes, and the first tiles of each order then count as the large ones. Both kinds
 * of record can look alike. */
#ifndef FEATURES_PUBLISHING_OLD_MOVES_H
#define FEATURES_PUBLISHING_OLD_MOVES_H

#include "features/publishing/publication_row.h"

/* Returns whether the publication is in force and has a move of tiles that release 0.9 recorded. */
bool old_moves_are_in(const struct publication_row *row);
/* Returns whether release 0.9 rewrote a tile move of the publication `row` when the publication
 * `ended` ended. */
bool old_moves_were_rewritten(const struct publication_row *row,
                              const struct publication_row *ended);
/* Returns the publication's edits with every move of tiles restated in the order in which tiles are
 * shown. The caller owns them. */
struct json_t *old_moves_restate(const struct publication_row *row, struct publication_rows others,
                                 const struct json_t *in_force);

#endif
