#include "core/content/diff/edit_merge.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/digest.h"
#include "core/content/diff/tile_order.h"

bool edit_is_of_timetable(const struct edit *edit)
{
    enum content_kind kind = thing_kind(&edit->thing);
    return kind == CONTENT_SERIES || kind == CONTENT_ROOM
               ? edit_is_whole(edit) || timetable_is_key(edit->thing.key)
               : edit_may_cancel(edit) || str_equal(edit->thing.key, "sessions");
}

/* Returns whether the edit changes a list that must not be merged entry by entry. A mixture of two
 * editors' weekdays is a plan that neither wanted. Single dates do merge, except in a rota, whose
 * duties are cut to fit each other. */
static bool is_rhythm(const struct edit *edit)
{
    const json_t *list = json_array_size(edit->now) > 0 ? edit->now : edit->was;
    return thing_kind(&edit->thing) == CONTENT_DUTY ||
           strstr(edit->thing.key, "weekdays") != nullptr ||
           (str_starts(edit->thing.key, "repeat.") && json_day(json_array_get(list, 0)) == 0);
}

bool edit_is_of_dates(const struct edit *edit)
{
    return (json_is_array(edit->was) || json_is_array(edit->now)) && !edit_is_shortened(edit) &&
           edit_is_of_timetable(edit) && !is_rhythm(edit);
}

json_t *edit_merge_value(struct merge *merge, const struct edit *edit, const json_t *current)
{
    struct merge_versions of = {edit->was, edit->now, current};
    if (edit_is_shortened(edit)) {
        of.base = digest_matches(edit->was, current) ? current : edit->was;
        return merge_whole(merge, of);
    }
    if (edit_is_order(edit)) {
        return merge_ids(merge, of);
    }
    return edit->thing.key[0] == '\0' || is_rhythm(edit) ? merge_whole(merge, of)
                                                         : merge_values(merge, of);
}

bool edit_is_merged(const json_t *copy, const struct edit *edit)
{
    struct merge merge = {.rule = MERGE_YIELD};
    json_auto_t *current = copy_get(copy, &edit->thing);
    json_auto_t *merged = edit_merge_value(&merge, edit, current);
    return edit_is_in(copy, edit) || (!merge_is_same(edit->was, edit->now) && !merge.has_clash &&
                                      merge_is_same(merged, current));
}

/* ---- the order and sizes of tiles ---- */

bool edit_is_stale_size(const json_t *before, const json_t *edits, const struct edit *edit)
{
    if (!str_equal(edit->thing.key, "size") || edits_tell_of(edits, edit)) {
        return false;
    }
    struct thing order = {edit->thing.kind, edit->thing.id, "", KEY_ORDER};
    json_auto_t *ids = copy_get(before, &order);
    return !json_equal(ids, edit_at(edits, edits_find(edits, &order)).was);
}

static bool has_size(const json_t *tile, const char *size)
{
    return str_equal(json_word(tile, "size"), size);
}

static bool are_large_first(const json_t *tiles)
{
    bool has_normal = false, are = true;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        are = are && !(has_normal && has_size(tile, "large"));
        has_normal = has_normal || !(has_size(tile, "large") || has_size(tile, "bar"));
    }
    return are;
}

/* Makes the first tiles of a menu the large ones, keeping the number of large tiles. */
static void resize_tiles(json_t *copy, const struct thing *order)
{
    json_auto_t *tiles = json_incref(json_object_get(copy_holder(copy, order), KEY_ORDER));
    json_auto_t *word = json_string("large");
    int large = 0;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        large += has_size(json_array_get(tiles, i), "large");
    }
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        struct thing size = {order->kind, order->id, json_word(tile, "id"), "size"};
        bool is_large = !has_size(tile, "bar") && large-- > 0;
        if (is_large != has_size(tile, "large")) {
            (void)copy_set(copy, &size, is_large ? word : nullptr);
        }
    }
}

/* Merges an edit of a menu's tile order. Earlier edits in the list have already removed the deleted
 * tiles, and have put the new ones last. */
static void merge_tiles(struct merge *merge, json_t *copy, const struct edit *edit)
{
    json_auto_t *ids = copy_get(copy, &edit->thing);
    bool follows_places =
        are_large_first(json_object_get(copy_holder(copy, &edit->thing), KEY_ORDER));
    for (size_t i = json_array_size(ids); i-- > 0;) {
        const char *id = json_string_value(json_array_get(ids, i));
        if (json_place(edit->was, id) < 0 && json_place(edit->now, id) >= 0) {
            json_array_remove(ids, i);
        }
    }
    /* Tile sizes may need updating even if this edit moves no tile, because a new tile may land
     * among the large ones if another editor has moved its neighbour. */
    bool may_resize = !edit_is_silent(edit) || !ids_are_in_order(ids, edit->was);
    json_auto_t *merged = edit_merge_value(merge, edit, ids);
    (void)copy_set(copy, &edit->thing, merged);
    if (follows_places && may_resize) {
        resize_tiles(copy, &edit->thing);
    }
}

/* Returns whether the tile that this edit removes is unchanged except for its size. A size changes
 * when another editor moves other tiles, and that is no conflict. */
static bool is_only_resized(const json_t *copy, const struct edit *removal)
{
    json_auto_t *was = json_copy((json_t *)removal->was);
    json_auto_t *current = json_copy((json_t *)copy_holder(copy, &removal->thing));
    json_object_del(was, "size");
    json_object_del(current, "size");
    return removal->thing.item[0] != '\0' && json_equal(was, current);
}

/* ---- edits ---- */

enum edit_fit edit_merge(struct merge *merge, json_t *copy, const struct edit *edit)
{
    enum edit_fit fit = edit_fit(copy, edit);
    bool is_removal = edit->thing.key[0] == '\0' && edit->now == nullptr;
    if (fit == EDIT_IS_GONE) {
        return fit;
    }
    if (edit_is_order(edit)) {
        merge_tiles(merge, copy, edit);
    } else if (fit == EDIT_FITS ||
               (is_removal && (merge->rule == MERGE_UNDO || is_only_resized(copy, edit)))) {
        (void)edit_apply(copy, edit);
    } else {
        json_auto_t *current = copy_get(copy, &edit->thing);
        json_auto_t *merged = edit_merge_value(merge, edit, current);
        (void)edit_apply(copy, &(struct edit){edit->thing, current, merged});
    }
    return merge->has_clash ? EDIT_CLASHES : EDIT_FITS;
}

json_t *edits_merge(json_t *copy, const json_t *edits)
{
    tile_order_prepare(copy, edits);
    /* `before` keeps only the objects that the edits name, because edit_is_stale_size reads no
     * others. */
    json_t *before = json_object(), *others = json_array();
    char name[THING_NAME_SIZE];
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        thing_name(&edit.thing, name);
        json_object_set(before, name, json_object_get(copy, name));
    }
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        thing_name(&edit.thing, name);
        json_auto_t *object = json_incref(json_object_get(copy, name));
        if (!edit_is_stale_size(before, edits, &edit) &&
            edit_merge(&(struct merge){.rule = MERGE_STRICT}, copy, &edit) != EDIT_FITS) {
            edit_append(others, &edit);
            json_object_set(copy, name, object);
        }
    }
    json_decref(before);
    return others;
}
