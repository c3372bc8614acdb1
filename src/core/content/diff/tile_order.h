/* A screen shows a menu's large tiles first, wherever the menu lists them. Staff move tiles on that
 * screen, so a move is recorded, merged and undone in the order on the screen, and not in the order
 * in which the content lists the tiles. */
#ifndef CORE_CONTENT_DIFF_TILE_ORDER_H
#define CORE_CONTENT_DIFF_TILE_ORDER_H

#include "core/content/diff/edit.h"

/* This JSON member marks a recorded move of tiles that is stated in the order on the screen. */
#define TILE_ORDER_IS_SHOWN "is_shown"

/* Returns the ids of the menu's tiles in the order on the screen, without those in the menu's
 * button bar. `*large` is set to the number of large tiles, which come first. The caller owns the
 * result. */
json_t *tile_order_list(const json_t *menu, size_t *large);

/* Rewrites each move of tiles among the edits, which lead from `before` to `after`, in terms of the
 * order on the screen, and removes a move that changes no screen. With `keeps_listed`, a move also
 * records how `before` listed the tiles, for tile_order_restore. */
void tile_order_restate(json_t *edits, const json_t *before, const json_t *after,
                        bool keeps_listed);
/* Lists the large tiles first in each menu of the working copy that these edits expect in a
 * different order. Call it before merging the edits. It changes no screen. */
void tile_order_prepare(json_t *copy, const json_t *edits);
/* After these edits have been undone in the working copy, restores the order in which the content
 * listed the tiles before them, provided that the order on the screen stays the same. */
void tile_order_restore(json_t *copy, const json_t *edits);
/* Returns a working copy that holds only one menu, as it was before the edits. `order` is the
 * reference to that menu's tile order. The caller owns the result. */
json_t *tile_order_undo_menu(const json_t *copy, const struct thing *order, const json_t *edits);
/* Returns whether the edit at index `at` is a move of tiles stated in the content's listed order,
 * as release 0.9 recorded moves, and not in the order on the screen. */
bool tile_order_is_listed(const json_t *edits, size_t at);
/* Returns the edit at index `at`, a move of tiles that was recorded in the content's listed order,
 * restated in the order on the screen. It is returned unchanged unless `after` has the order that
 * the move made. The caller owns the result. */
json_t *tile_order_read_move(const json_t *edits, size_t at, const json_t *after);

#endif
