#include "core/content/diff/edit_merge.h"

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/content/diff/digest.h"

bool edit_is_of_timetable(const struct edit *edit)
{
    enum content_kind kind = thing_kind(&edit->thing);
    return kind == CONTENT_SERIES || kind == CONTENT_ROOM
               ? edit_is_whole(edit) || timetable_is_key(edit->thing.key)
               : edit_may_cancel(edit) || str_equal(edit->thing.key, "sessions");
}

/* Two new sets of weekdays are two plans, and their mixture is nobody's. Single dates merge. */
static bool is_rhythm(const struct edit *edit)
{
    const json_t *list = json_array_size(edit->now) > 0 ? edit->now : edit->was;
    return str_starts(edit->thing.key, "repeat.") && json_day(json_array_get(list, 0)) == 0;
}

json_t *edit_merge_value(struct merge *merge, const struct edit *edit, const json_t *current)
{
    struct merge_versions of = {edit->was, edit->now, current};
    if (edit_is_shortened(edit)) {
        of.base = digest_matches(edit->was, current) ? current : edit->was;
        return merge_whole(merge, of);
    }
    return edit_is_order(edit)                             ? merge_ids(merge, of)
           : edit->thing.key[0] == '\0' || is_rhythm(edit) ? merge_whole(merge, of)
                                                           : merge_values(merge, of);
}

/* ---- the order and sizes of tiles ---- */

bool edit_is_stale_size(const json_t *before, const json_t *edits, const struct edit *edit)
{
    if (!str_equal(edit->thing.key, "size") || edits_tell_of(edits, edit)) {
        return false;
    }
    struct thing order = {edit->thing.kind, edit->thing.id, "", KEY_ORDER};
    json_t *ids = copy_get(before, &order);
    bool is_stale = !json_equal(ids, edit_at(edits, edits_find(edits, &order)).was);
    json_decref(ids);
    return is_stale;
}

static bool has_size(const json_t *tile, const char *size)
{
    return str_equal(json_word(tile, "size"), size);
}

/* Keeps the number of large tiles, and gives that size to the first ones. */
static void resize_tiles(json_t *copy, const struct thing *order)
{
    json_t *tiles = json_incref(json_object_get(copy_holder(copy, order), KEY_ORDER));
    json_t *word = json_string("large");
    int large = 0;
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        large += has_size(json_array_get(tiles, i), "large");
    }
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        const json_t *tile = json_array_get(tiles, i);
        struct thing size = {order->kind, order->id, json_word(tile, "id"), "size"};
        bool is_large = !has_size(tile, "bar") && large-- > 0;
        if (is_large != has_size(tile, "large")) {
            (void)copy_set(copy, &size, is_large ? word : NULL);
        }
    }
    json_decref(word);
    json_decref(tiles);
}

/* The edits before this one have removed its tiles, and have put its new ones last. */
static void merge_tiles(struct merge *merge, json_t *copy, const struct edit *edit)
{
    json_t *ids = copy_get(copy, &edit->thing);
    bool has_same_tiles = json_array_size(ids) == json_array_size(edit->now);
    for (size_t i = json_array_size(ids); i-- > 0;) {
        const char *id = json_string_value(json_array_get(ids, i));
        has_same_tiles = has_same_tiles && json_place(edit->now, id) >= 0;
        if (json_place(edit->was, id) < 0 && json_place(edit->now, id) >= 0) {
            json_array_remove(ids, i);
        }
    }
    bool is_untouched = has_same_tiles && ids_are_in_order(ids, edit->was);
    json_t *merged = edit_merge_value(merge, edit, ids);
    (void)copy_set(copy, &edit->thing, merged);
    if (!is_untouched && !edit_is_silent(edit) && !ids_are_in_order(ids, merged)) {
        resize_tiles(copy, &edit->thing);
    }
    json_decref(merged);
    json_decref(ids);
}

/* ---- edits ---- */

enum edit_fit edit_merge(struct merge *merge, json_t *copy, const struct edit *edit)
{
    enum edit_fit fit = edit_fit(copy, edit);
    bool is_removal = edit->thing.key[0] == '\0' && edit->now == NULL;
    if (fit == EDIT_IS_GONE) {
        return fit;
    }
    if (edit_is_order(edit)) {
        merge_tiles(merge, copy, edit);
    } else if (fit == EDIT_FITS || (is_removal && merge->rule == MERGE_UNDO)) {
        (void)edit_apply(copy, edit);
    } else {
        json_t *current = copy_get(copy, &edit->thing);
        json_t *merged = edit_merge_value(merge, edit, current);
        (void)edit_apply(copy, &(struct edit){edit->thing, current, merged});
        json_decref(merged);
        json_decref(current);
    }
    return merge->has_clash ? EDIT_CLASHES : EDIT_FITS;
}

json_t *edits_merge(json_t *copy, const json_t *edits)
{
    json_t *before = json_copy(copy), *others = json_array();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        char name[THING_NAME_SIZE];
        struct edit edit = edit_at(edits, i);
        thing_name(&edit.thing, name);
        json_t *object = json_incref(json_object_get(copy, name));
        if (!edit_is_stale_size(before, edits, &edit) &&
            edit_merge(&(struct merge){.rule = MERGE_STRICT}, copy, &edit) != EDIT_FITS) {
            edit_append(others, &edit);
            json_object_set(copy, name, object);
        }
        json_decref(object);
    }
    json_decref(before);
    return others;
}
