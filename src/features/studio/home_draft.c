#include "features/studio/home_draft.h"

#include "base/str.h"

bool home_has_menu(const struct studio *studio, const struct thing *thing)
{
    const json_t *menu = copy_object(studio->base, thing->kind, thing->id);
    return !studio->is_at_kiosk && thing_has_tiles(thing) && menu != nullptr &&
           (thing_kind(thing) == CONTENT_MENU ||
            (json_day(json_object_get(menu, "from")) <= studio_today(studio) &&
             studio_today(studio) <= json_day(json_object_get(menu, "until"))));
}

const char *home_path(const struct studio *studio, const struct thing *tile, struct arena *arena)
{
    bool is_home =
        home_has_menu(studio, tile) &&
        (str_starts(studio->menu, "home/") ||
         (str_starts(studio->menu, "tiles/season/") && thing_kind(tile) == CONTENT_MENU));
    return path_make(arena, is_home ? "home" : "tiles", tile, "");
}
