/* The picture that is shown below a map's pins, on the kiosk and in the browser. */
#ifndef FEATURES_STATS_MAP_PICTURE_H
#define FEATURES_STATS_MAP_PICTURE_H

#include "core/content/catalogue/catalogue.h"
#include "core/pages/outline.h"

struct map_picture {
    /* the picture's hash; NULL if the content has no such map, or the map has no picture */
    const char *hash;
    int width, height; /* always above 0, even without a picture */
};
struct map_picture map_picture_of(const struct catalogue *catalogue,
                                  const struct outline_part *map);

#endif
