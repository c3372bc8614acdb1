#include "features/studio/home_draft.h"

#include "base/str.h"
#include "features/studio/draft_content.h"

bool home_has_menu(const struct studio *studio, const struct thing *thing)
{
    const json_t *menu = copy_object(studio->base, thing->kind, thing->id);
    return !studio->is_at_kiosk && thing_has_tiles(thing) && menu != NULL &&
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

json_t *home_list_edits(const struct studio *studio)
{
    json_t *edits = json_array();
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct edit edit = edit_at(studio->edits, i);
        if (home_has_menu(studio, &edit.thing)) {
            json_array_append(edits, json_array_get(studio->edits, i));
        }
    }
    return edits;
}

json_t *studio_make_home_content(const struct studio *studio)
{
    json_t *copy = json_copy(studio->base), *edits = home_list_edits(studio);
    json_decref(edits_apply(copy, edits));
    json_decref(edits);
    return copy;
}
