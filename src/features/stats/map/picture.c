#include "features/stats/map/picture.h"

#include "base/str.h"
#include "features/stats/indicators/content.h"

struct map_picture map_picture_of(const struct catalogue *catalogue,
                                  const struct outline_part *part)
{
    struct map_picture picture = {};
    for (size_t i = 0;
         catalogue != nullptr && part->icon != nullptr && i < catalogue_len(catalogue, CONTENT_MAP);
         i++) {
        const struct map *map = &catalogue_maps(catalogue)[i];
        if (!str_equal(map->id, part->icon)) {
            continue;
        }
        const struct photo *photo = catalogue_find_photo(catalogue, map->photo);
        if (photo != nullptr) {
            picture = (struct map_picture){photo->picture, photo->width, photo->height};
        }
        for (size_t k = 0; k < catalogue->plans_len; k++) {
            const struct ground_plan *plan = &catalogue->plans[k];
            if (str_equal(plan->id, map->plan)) {
                picture = (struct map_picture){plan->picture, plan->width, plan->height};
            }
        }
    }
    return picture.width > 0 && picture.height > 0 ? picture : (struct map_picture){nullptr, 4, 3};
}
