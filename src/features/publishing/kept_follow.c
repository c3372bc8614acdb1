#include "features/publishing/kept_follow.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/groups.h"
#include "core/content/diff/edit_merge.h"

const char *kept_name_entry(const json_t *entry)
{
    static const char *const keys[] = {"id", "heading", "name", "request", "ref"};
    const char *name = json_is_string(entry) ? json_string_value(entry) : "";
    for (size_t i = 0; name[0] == '\0' && i < sizeof keys / sizeof keys[0]; i++) {
        name = json_text(json_object_get(entry, keys[i]), LANG_ZH);
    }
    const char *member = json_object_size(entry) == 1 ? groups_parse_member(entry).id : nullptr;
    return member != nullptr ? member : name;
}

size_t kept_find_entry(const json_t *list, const char *name)
{
    size_t i = 0;
    while (i < json_array_size(list) &&
           !str_equal(kept_name_entry(json_array_get(list, i)), name)) {
        i++;
    }
    return i;
}

static void undo_row(json_t *copy, const struct publication_row *row)
{
    json_auto_t *inverse = edits_inverse(row->edits);
    json_decref(edits_merge(copy, inverse));
}

/* Returns the old value from which this edit was made, or NULL if it is not found. A large edit
 * stores only a hash of that value, so this undoes publications, the newest first, until the hash
 * matches. The caller owns the result. */
static json_t *find_base(const struct edit *edit, struct publication_rows others,
                         const json_t *before)
{
    json_auto_t *copy = json_copy((json_t *)before);
    for (size_t r = others.n; r-- > 0 && edit_fit(copy, edit) != EDIT_FITS;) {
        if (others.all[r].state == PUBLICATION_IN_FORCE) {
            undo_row(copy, &others.all[r]);
        }
    }
    return edit_fit(copy, edit) == EDIT_FITS ? copy_get(copy, &edit->thing) : nullptr;
}

/* Returns the content as the publication's author saw it, as far as its edits tell. The caller owns
 * it. */
static json_t *make_drafted(const struct publication_row *row, struct publication_rows others,
                            const json_t *before)
{
    json_t *copy = json_copy((json_t *)before);
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        if (!edit_is_shortened(&edit)) {
            (void)copy_set(copy, &edit.thing, edit.was);
        } else {
            json_auto_t *base = find_base(&edit, others, before);
            (void)copy_set(copy, &edit.thing, base);
        }
    }
    return copy;
}

/* Returns the content without temporary changes, which are those with a last day. The caller owns
 * it. */
static json_t *make_lasting(const struct publication_row *row, struct publication_rows others,
                            const json_t *before)
{
    json_t *copy = json_copy((json_t *)before);
    for (size_t r = others.n; r-- > 0;) {
        const struct publication_row *other = &others.all[r];
        if (other->state == PUBLICATION_IN_FORCE && other->ends_at != 0 &&
            !str_equal(other->id, row->id) && str_equal(other->station, row->station)) {
            undo_row(copy, other);
        }
    }
    return copy;
}

/* Returns the value in `content` at the path of `piece`, a saved part of a stopped programme. If
 * the piece is a list entry, returns that list. */
static const json_t *follow_path(const json_t *content, const json_t *piece)
{
    const json_t *path = json_object_get(piece, "path");
    const json_t *value = json_object_get(content, json_word(piece, "of"));
    for (size_t i = 0; i < json_array_size(path); i++) {
        const char *step = kept_name_entry(json_array_get(path, i));
        value = json_is_array(value) ? json_array_get(value, kept_find_entry(value, step))
                                     : json_object_get(value, step);
    }
    return value;
}

static json_t *name_neighbours(const json_t *list, size_t at)
{
    json_t *names = json_array();
    while (at-- > 0) {
        json_array_append_new(names, json_string(kept_name_entry(json_array_get(list, at))));
    }
    return names;
}

/* Brings one saved piece of a stopped programme up to date. Returns false for a list entry that
 * staff have removed meanwhile. */
static bool update_piece(json_t *piece, const json_t *drafted, const json_t *lasting)
{
    const json_t *value = json_object_get(piece, "value");
    const json_t *was = follow_path(drafted, piece), *now = follow_path(lasting, piece);
    const char *name = kept_name_entry(value);
    bool is_entry = json_object_get(piece, "after") != nullptr;
    if (value == nullptr || now == nullptr || json_equal(was, now) ||
        (is_entry && name[0] == '\0')) {
        return true;
    }
    if (is_entry) {
        size_t at = kept_find_entry(now, name);
        was = json_array_get(was, kept_find_entry(was, name));
        if (at == json_array_size(now)) {
            return was == nullptr;
        }
        json_object_set_new(piece, "after", name_neighbours(now, at));
        now = json_array_get(now, at);
    }
    const struct merge_versions versions = {was != nullptr ? was : value, value, now};
    json_object_set_new(piece, "value",
                        merge_values(&(struct merge){.rule = MERGE_YIELD}, versions));
    return true;
}

static void append_piece(json_t *texts, const json_t *piece)
{
    SCOPED_FREE char *text = json_dumps(piece, JSON_COMPACT | JSON_SORT_KEYS);
    json_array_append_new(texts, json_string(text));
}

/* Also saves, with a stopped programme, its menu tiles that were added after the stop was drafted.
 * They were removed with their target, although no edit names them. */
static void append_later_tiles(json_t *texts, const struct publication_row *row,
                               const json_t *before, const json_t *lasting, const json_t *after)
{
    const char *name;
    json_t *menu;
    json_object_foreach((json_t *)lasting, name, menu)
    {
        const json_t *tiles = json_object_get(menu, KEY_ORDER);
        for (size_t i = 0; json_object_get(after, name) && i < json_array_size(tiles); i++) {
            const json_t *tile = json_array_get(tiles, i);
            const struct thing thing = {copy_is_of_kind(name, "season") ? "season" : "menu",
                                        json_word(menu, "id"), json_word(tile, "id"), ""};
            if (copy_holder(before, &thing) != nullptr && copy_holder(after, &thing) == nullptr &&
                edits_find(row->edits, &thing) == json_array_size(row->edits)) {
                json_auto_t *piece =
                    json_pack("{s:s, s:[s], s:O, s:o}", "of", name, "path", KEY_ORDER, "value",
                              tile, "after", name_neighbours(tiles, i));
                append_piece(texts, piece);
            }
        }
    }
}

/* Returns a stopped programme's saved pieces of content (`texts`), brought up to date. The pieces
 * in `earlier`, which were saved before this publication, stay as they are. The caller owns the
 * result. */
static json_t *update_pieces(const json_t *texts, const json_t *earlier, const json_t *drafted,
                             const json_t *lasting)
{
    json_t *updated = json_array();
    for (size_t i = 0; i < json_array_size(texts); i++) {
        const char *text = kept_name_entry(json_array_get(texts, i));
        json_auto_t *piece = json_place(earlier, text) < 0 ? json_loads(text, 0, nullptr) : nullptr;
        if (piece == nullptr) {
            json_array_append(updated, json_array_get(texts, i));
        } else if (update_piece(piece, drafted, lasting)) {
            append_piece(updated, piece);
        }
    }
    return updated;
}

void kept_follow(const struct publication_row *row, struct publication_rows others,
                 const json_t *before, json_t *after)
{
    json_t *drafted = nullptr, *lasting = nullptr;
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        const struct thing kept = {edit.thing.kind, edit.thing.id, "", "kept"};
        const json_t *texts = json_object_get(copy_holder(after, &kept), kept.key);
        if (texts == nullptr || !(edit_is_whole(&edit) || thing_equal(&edit.thing, &kept))) {
            continue;
        }
        bool is_first = drafted == nullptr;
        if (is_first) {
            drafted = make_drafted(row, others, before);
            lasting = make_lasting(row, others, before);
        }
        json_auto_t *updated = update_pieces(
            texts, json_object_get(copy_holder(before, &kept), kept.key), drafted, lasting);
        if (is_first) {
            append_later_tiles(updated, row, before, lasting, after);
        }
        (void)copy_set(after, &kept, json_array_size(updated) > 0 ? updated : nullptr);
    }
    json_decref(drafted);
    json_decref(lasting);
}
