/* The tile of the errand guide on a station's home screens. */
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/load/menu_limits.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "features/errands/plan.h"

#define TARGET "errands"

static bool lists_errands(const json_t *content, const json_t *tile)
{
    const json_t *page = str_equal(json_word(tile, "target"), "page")
                             ? copy_object(content, "page", json_word(tile, "ref"))
                             : nullptr;
    const json_t *sections = json_object_get(page, "sections");
    size_t links = 0;
    for (size_t i = 0; i < json_array_size(sections); i++) {
        const json_t *to =
            copy_object(content, "page", json_word(json_array_get(sections, i), "ref"));
        links += json_object_get(to, "card") != nullptr;
    }
    return links > 1;
}

static json_t *make_text(enum msg msg)
{
    return json_make_text(text_get(LANG_ZH, msg), text_get(LANG_EN, msg));
}

static bool add_to_menu(json_t *content, const json_t *menu, bool is_first)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER), *old = nullptr;
    size_t normal = 0;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        if (str_equal(json_word(tile, "target"), TARGET) ||
            str_equal(json_word(tile, "id"), TARGET)) {
            return false;
        }
        old = old == nullptr && lists_errands(content, tile) ? tile : old;
        normal +=
            json_word(tile, "size")[0] == '\0' || str_equal(json_word(tile, "size"), "normal");
    }
    if (old == nullptr && (!is_first || normal >= MENU_NORMAL_MAX)) {
        return false;
    }
    json_t *tile = old != nullptr ? json_deep_copy(old) : json_pack("{s:s}", "id", TARGET);
    json_object_del(tile, "ref");
    json_object_update_new(tile, json_pack("{s:s, s:s, s:o, s:o}", "target", TARGET, "icon",
                                           "stamp", "name", make_text(MSG_OFFER_LIST_ERRANDS),
                                           "line", make_text(MSG_ERRANDS_LINE)));
    bool is_set = copy_set(
        content, &(struct thing){"menu", json_word(menu, "id"), json_word(tile, "id"), ""}, tile);
    json_decref(tile);
    return is_set;
}

bool errand_tile_add(json_t *content, const char *station)
{
    json_t *menus = copy_list(content, "menu");
    bool has_changed = false, is_first = true;
    for (size_t i = 0; i < json_array_size(menus); i++) {
        const json_t *menu = json_array_get(menus, i);
        if (str_equal(json_word(menu, "station"), station)) {
            has_changed |= add_to_menu(content, menu, is_first);
            is_first = false;
        }
    }
    json_decref(menus);
    return has_changed;
}
