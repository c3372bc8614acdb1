#include "features/publishing/completion.h"

#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/offer.h"
#include "features/publishing/leftover.h"

#define REQUEST_KEY "'" DUE_COMPLETION ".' || ?1"

static bool is_stopped(const json_t *copy, const struct thing *record)
{
    return json_object_get(copy_object(copy, record->kind, record->id), "stopped") != nullptr;
}

static void add_holders(json_t *names, const json_t *pieces)
{
    for (size_t i = 0; i < json_array_size(pieces); i++) {
        json_auto_t *piece = json_loads(json_string_value(json_array_get(pieces, i)), 0, nullptr);
        json_object_set_new(names, json_word(piece, "of"), json_true());
    }
}

/* Returns the names of the content objects from which these edits save a piece, such as a menu
 * tile, when they stop a programme, or to which they restore one when they restart it. The caller
 * owns the set. */
static json_t *list_holders(const json_t *edits)
{
    json_t *names = json_object();
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        if (str_equal(edit.thing.key, "kept")) {
            add_holders(names, edit.was);
            add_holders(names, edit.now);
        } else if (thing_kind(&edit.thing) == CONTENT_ORIGIN) {
            add_holders(names, json_object_get(edit.now, "kept"));
        }
    }
    return names;
}

/* Returns whether the edit `undo` should be applied; `holders` comes from list_holders. An activity
 * or room that has been restored stays as it is: unlike its saved copy, it has the temporary
 * changes, on which bookings may rely. */
static bool is_to_undo(const struct edit *undo, const json_t *holders)
{
    char name[THING_NAME_SIZE];
    enum content_kind kind = thing_kind(&undo->thing);
    thing_name(&undo->thing, name);
    bool has_returned = (kind == CONTENT_SERIES || kind == CONTENT_ROOM) && edit_is_whole(undo) &&
                        undo->now == nullptr;
    return kind == CONTENT_ORIGIN || str_equal(undo->thing.key, "declines") ||
           (json_object_get(holders, name) != nullptr && !has_returned);
}

/* Returns whether the edits created this CONTENT_ORIGIN record for a programme that they added and
 * did not stop. */
static bool has_added(const json_t *edits, const struct thing *record)
{
    size_t at = edits_find(edits, record);
    struct edit edit = edit_at(edits, at);
    return at < json_array_size(edits) && thing_kind(record) == CONTENT_ORIGIN &&
           edit_is_whole(&edit) && edit.was == nullptr &&
           json_object_get(edit.now, "stopped") == nullptr;
}

json_t *completion_list_undoing(const struct mechanism *const *features, const json_t *edits,
                                const json_t *before, const json_t *after)
{
    json_t *undoing = edits_between(features, after, before), *holders = list_holders(edits);
    bool switches = false, removes = false;
    for (size_t i = json_array_size(undoing); i-- > 0;) {
        struct edit undo = edit_at(undoing, i);
        switches = switches || is_stopped(before, &undo.thing) != is_stopped(after, &undo.thing);
        bool is_added = has_added(edits, &undo.thing);
        removes = removes || is_added;
        if (is_added && is_stopped(before, &undo.thing)) {
            json_object_set_new(json_array_get(undoing, i), UNDOING_STAYS, json_true());
        } else if (is_added || !is_to_undo(&undo, holders)) {
            json_array_remove(undoing, i);
        }
    }
    json_decref(holders);
    if (!switches) {
        json_decref(undoing);
        return removes ? json_array() : nullptr;
    }
    return undoing;
}

/* Returns whether another publication has saved or restored a stopped programme's content since
 * this one began. */
static bool is_overlapped(struct store *store, const struct publication_row *row)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM publication WHERE station = ?1 AND op <> ?2 AND revision > ?3"
                  " AND edits LIKE '%\"kept\"%' LIMIT 1",
                  "ssi", row->station, row->id, row->revision) != 0;
}

json_t *completion_find_undoing(struct store *store, const struct publication_row *row,
                                const json_t *before, const json_t *after)
{
    return is_overlapped(store, row)
               ? completion_list_undoing(store->mechanisms, row->edits, before, after)
               : nullptr;
}

void completion_request(struct store *store, const struct publication_row *row,
                        const json_t *before, const json_t *after, bool is_latest_decision)
{
    /* The timer must run before another publication begins or ends. */
    constexpr int FIRST_OF_ALL = 1;
    json_t *undoing =
        !store->is_rebuilding ? completion_find_undoing(store, row, before, after) : nullptr;
    if (undoing == nullptr) {
        return;
    }
    json_auto_t *request = json_pack("{s:s, s:o, s:b}", "station", row->station, "undoing", undoing,
                                     "is_taken_back", is_latest_decision);
    SCOPED_FREE char *text = json_dumps(request, JSON_COMPACT);
    db_run(store->db,
           "INSERT INTO meta(key, value) VALUES(" REQUEST_KEY ", ?2)"
           " ON CONFLICT(key) DO UPDATE SET value = excluded.value",
           "ss", row->id, text);
    due_set(store, DUE_COMPLETION, row->id, FIRST_OF_ALL);
}

json_t *completion_take_request(struct store *store, const char *id)
{
    struct query *query =
        db_query(store->db, "SELECT value FROM meta WHERE key = " REQUEST_KEY, "s", id);
    json_t *request = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    db_run(store->db, "DELETE FROM meta WHERE key = " REQUEST_KEY, "s", id);
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", DUE_COMPLETION, id);
    return request;
}

void completion_apply(json_t *copy, const json_t *edits)
{
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        (void)copy_set(copy, &edit.thing, edit.now);
    }
}

/* Returns whether the edits stop or start the programme whose first object this is. */
static bool has_switch(const json_t *edits, const json_t *after, const struct thing *object)
{
    char name[THING_NAME_SIZE];
    bool does = false;
    thing_name(object, name);
    for (size_t i = 0; !does && i < json_array_size(edits); i++) {
        struct thing thing = edit_at(edits, i).thing;
        does = thing_kind(&thing) == CONTENT_ORIGIN &&
               (thing.key[0] == '\0' || str_equal(thing.key, "stopped")) &&
               json_place(json_object_get(copy_holder(after, &thing), "objects"), name) == 0;
    }
    return does;
}

/* Adds to `leftovers` the saved tiles that could not be restored. A tile that leads somewhere stays
 * saved only if its home screen is full. */
static void add_kept_tiles(const struct mechanism *const *features, const json_t *pieces,
                           const json_t *after, json_t *leftovers)
{
    for (size_t i = 0; i < json_array_size(pieces); i++) {
        json_auto_t *piece = json_loads(json_string_value(json_array_get(pieces, i)), 0, nullptr);
        const json_t *tile = json_object_get(piece, "value");
        const json_t *menu = json_object_get(after, json_word(piece, "of"));
        bool is_tile = copy_is_of_kind(json_word(piece, "of"), "menu") && menu != nullptr &&
                       json_array_size(json_object_get(piece, "path")) == 1;
        json_auto_t *offer = is_tile ? offer_find(features, after, tile) : nullptr;
        const struct thing thing = {"menu", json_word(menu, "id"), json_word(tile, "id"), ""};
        if (offer != nullptr && copy_holder(after, &thing) == nullptr) {
            leftover_add(leftovers, after, &(struct edit){thing, nullptr, tile}, LEFTOVER_ERROR);
        }
    }
}

void completion_update_leftovers(const struct mechanism *const *features,
                                 struct publication_row *row, const json_t *edits,
                                 const json_t *after)
{
    json_t *leftovers = json_array(),
           *records = copy_list(after, content_kind_word(CONTENT_ORIGIN));
    for (size_t i = 0; i < json_array_size(records); i++) {
        add_kept_tiles(features, json_object_get(json_array_get(records, i), "kept"), after,
                       leftovers);
    }
    json_decref(records);
    for (size_t i = 0; i < json_array_size(row->edits); i++) {
        struct edit edit = edit_at(row->edits, i);
        if (edit_is_whole(&edit) && has_switch(edits, after, &edit.thing) &&
            (edit.was != nullptr) != (copy_holder(after, &edit.thing) != nullptr)) {
            leftover_add(leftovers, after, &(struct edit){edit.thing, edit.now, edit.was},
                         LEFTOVER_ERROR);
        }
    }
    json_decref(row->leftovers);
    row->leftovers = leftovers;
    row->left_out = leftovers_count(leftovers);
    row->needs_attention = row->left_out > 0;
}

void completion_submit(struct store *store, const struct due_row *due, const char *station,
                       const json_t *content, const json_t *settled, instant now)
{
    json_t *edits = edits_between(store->mechanisms, content, settled);
    for (size_t i = 0; i < json_array_size(edits); i++) {
        json_object_del(json_array_get(edits, i), "was");
    }
    json_auto_t *body =
        json_pack("{s:s, s:s, s:o}", "op", due->key, "station", station, "edits", edits);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    due_submit(store, OP_EDIT_END, due->key, due->at, text, now);
}
