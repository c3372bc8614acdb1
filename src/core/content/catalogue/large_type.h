/* Splits the tiles of a crowded home screen into two pages when the type is large. */
#ifndef CORE_CONTENT_CATALOGUE_LARGE_TYPE_H
#define CORE_CONTENT_CATALOGUE_LARGE_TYPE_H

#include <stddef.h>

enum { LARGE_TILES = 6 };

/* Returns how many of the tiles are on the first page. On a wide panel, the button for the second
 * page takes the place of one tile. */
static inline size_t large_type_count_first(size_t tiles, bool is_wide)
{
    if (tiles <= LARGE_TILES) {
        return tiles;
    }
    return is_wide ? LARGE_TILES - 1 : LARGE_TILES;
}

#endif
