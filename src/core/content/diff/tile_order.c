#include "core/content/diff/tile_order.h"

#include "base/str.h"

#define LISTED "listed"

json_t *tile_order_list(const json_t *menu, size_t *large)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    json_t *ids = json_array();
    *large = 0;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        if (str_equal(json_word(tile, "size"), "large")) {
            json_array_insert(ids, (*large)++, json_object_get(tile, "id"));
        } else if (!str_equal(json_word(tile, "size"), "bar")) {
            json_array_append(ids, json_object_get(tile, "id"));
        }
    }
    return ids;
}

static void list_large_first(json_t *copy, const struct thing *order)
{
    size_t large = 0;
    json_auto_t *ids = tile_order_list(copy_holder(copy, order), &large);
    (void)copy_set(copy, order, ids);
}

/* Returns the menu's tile ids in the order on the screen, with the large tiles first. The caller
 * owns the result. */
static json_t *get_shown(const json_t *copy, const struct thing *order)
{
    char name[THING_NAME_SIZE];
    thing_name(order, name);
    json_auto_t *menu = json_pack("{s:O*}", name, json_object_get(copy, name));
    list_large_first(menu, order);
    return copy_get(menu, order);
}

void tile_order_restate(json_t *edits, const json_t *before, const json_t *after, bool keeps_listed)
{
    for (size_t i = json_array_size(edits); i-- > 0;) {
        struct edit edit = edit_at(edits, i);
        if (!edit_is_order(&edit) || edit_is_silent(&edit)) {
            continue;
        }
        json_t *move = json_array_get(edits, i);
        json_auto_t *was = get_shown(before, &edit.thing);
        json_auto_t *now = get_shown(after, &edit.thing);
        if (keeps_listed) {
            json_object_set_new(move, TILE_ORDER_IS_SHOWN, json_true());
        }
        if (keeps_listed && !json_equal(was, edit.was)) {
            json_object_set(move, LISTED, (json_t *)edit.was);
        }
        json_object_set(move, "was", was);
        json_object_set(move, "now", now);
        if (json_equal(was, now)) {
            json_array_remove(edits, i);
        }
    }
}

void tile_order_prepare(json_t *copy, const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        json_auto_t *listed = edit_is_order(&edit) ? copy_get(copy, &edit.thing) : nullptr;
        if (listed == nullptr) {
            continue;
        }
        bool fits = edit_is_silent(&edit) ? ids_are_in_order(edit.was, listed)
                                          : json_equal(edit.was, listed);
        if (!fits) {
            list_large_first(copy, &edit.thing);
        }
    }
}

void tile_order_restore(json_t *copy, const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        const json_t *listed = json_object_get(json_array_get(edits, i), LISTED);
        if (listed == nullptr) {
            continue;
        }
        size_t large = 0;
        struct thing order = edit_at(edits, i).thing;
        json_auto_t *restored = json_copy(copy);
        (void)copy_set(restored, &order, listed);
        json_auto_t *shown = tile_order_list(copy_holder(copy, &order), &large);
        json_auto_t *shown_then = tile_order_list(copy_holder(restored, &order), &large);
        if (json_equal(shown, shown_then)) {
            (void)copy_set(copy, &order, listed);
        }
    }
}

json_t *tile_order_undo_menu(const json_t *copy, const struct thing *order, const json_t *edits)
{
    char name[THING_NAME_SIZE], other[THING_NAME_SIZE];
    thing_name(order, name);
    json_t *menu = json_pack("{s:O*}", name, json_object_get(copy, name));
    json_auto_t *inverse = edits_inverse(edits);
    for (size_t i = 0; i < json_array_size(inverse); i++) {
        struct edit edit = edit_at(inverse, i);
        thing_name(&edit.thing, other);
        if (str_equal(name, other)) {
            (void)edit_apply(menu, &edit);
        }
    }
    return menu;
}

bool tile_order_is_listed(const json_t *edits, size_t at)
{
    struct edit edit = edit_at(edits, at);
    const json_t *move = json_array_get(edits, at);
    return edit_is_order(&edit) && !edit_is_silent(&edit) &&
           json_object_get(move, TILE_ORDER_IS_SHOWN) == nullptr &&
           json_object_get(move, LISTED) == nullptr;
}

json_t *tile_order_read_move(const json_t *edits, size_t at, const json_t *after)
{
    struct edit edit = edit_at(edits, at);
    json_t *move = json_array_get(edits, at);
    json_auto_t *listed = copy_get(after, &edit.thing);
    if (!json_equal(listed, edit.now)) {
        return json_incref(move);
    }
    json_auto_t *before = tile_order_undo_menu(after, &edit.thing, edits);
    json_auto_t *restated = json_pack("[o]", json_deep_copy(move));
    tile_order_restate(restated, before, after, true);
    return json_incref(json_array_size(restated) > 0 ? json_array_get(restated, 0) : move);
}
