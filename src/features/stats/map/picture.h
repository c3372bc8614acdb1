/* The picture that is shown below a map's pins, on the kiosk and in the browser. */
#ifndef FEATURES_STATS_MAP_PICTURE_H
#define FEATURES_STATS_MAP_PICTURE_H

#include "core/content/catalogue/catalogue.h"
#include "core/pages/outline.h"

struct map_picture {
    const char *hash;  /* NULL: content has no such map, or that has no picture */
    int width, height; /* above 0 in any case */
};
struct map_picture map_picture_of(const struct catalogue *catalogue,
                                  const struct outline_part *map);

#endif
