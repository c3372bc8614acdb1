/* Tiles for a list of items to choose from, each with a large icon above its name and subtitle. */
#ifndef LIB_UI_PICTURE_TILES_H
#define LIB_UI_PICTURE_TILES_H

#include "lib/ui/widget.h"

/* Returns how many tiles fit side by side, which is at least one. */
size_t picture_tiles_count_across(const struct style *style, int width_px);
/* Draws `rows` as one line of tiles, using the tap, icon, title and subtitle of each, and returns
 * its height. `n` must be at most picture_tiles_count_across. */
int picture_tiles_put(const struct ui *ui, struct box box, const struct row *rows, size_t n);

#endif
