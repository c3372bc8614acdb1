#include "features/publishing/notice_pictures.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/edit.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/ops/parts.h"
#include "lib/image/photo.h"

#define KEY "pictures"

const struct photo *notice_pictures_read(struct store *store, const struct notice *notice,
                                         struct arena *arena, size_t *n)
{
    constexpr int HEADER_BYTES = 2048;
    struct photo *all = arena_array(arena, notice->pictures_len + 1, sizeof *all);
    *n = 0;
    for (size_t i = 0; i < notice->pictures_len && *n < NOTICE_PICTURES_MAX; i++) {
        SCOPED_BUF header = {};
        int64_t size = 0;
        int width_px = 0, height_px = 0;
        if (picture_get(store, notice->pictures[i], 0, HEADER_BYTES, &header, &size) &&
            photo_measure(header.data, header.len, &width_px, &height_px)) {
            all[(*n)++] = (struct photo){
                .picture = notice->pictures[i], .width = width_px, .height = height_px};
        }
    }
    return all;
}

/* ---- at a kiosk ---- */

bool notice_pictures_find_wanted(struct store *store, const char *after, char hash[HASH_NAME_SIZE])
{
    json_auto_t *named = json_array();
    struct query *query = db_query(
        store->db,
        "SELECT body FROM content WHERE kind = 'notice' AND instr(body, '\"" KEY "\":') > 0"
        " AND coalesce(body ->> 'station', '') IN('', (SELECT value FROM meta WHERE key = 'station'))",
        "");
    while (query_next(query)) {
        json_auto_t *notice = json_loads(query_text(query, 0), 0, nullptr);
        json_array_extend(named, json_object_get(notice, KEY));
    }
    const char *first = nullptr;
    for (size_t i = 0; i < json_array_size(named); i++) {
        const char *one = json_string_value(json_array_get(named, i));
        if (one != nullptr && strlen(one) < HASH_NAME_SIZE && strcmp(one, after) > 0 &&
            (first == nullptr || strcmp(one, first) < 0) && !picture_is_here(store, one)) {
            first = one;
        }
    }
    return first != nullptr && str_copy(hash, HASH_NAME_SIZE, first);
}

void notice_pictures_forget(struct store *store, const char *notice)
{
    db_run(store->db,
           "DELETE FROM picture WHERE EXISTS(SELECT 1 FROM content c WHERE c.kind = 'notice'"
           " AND (?1 = '' OR c.id = ?1) AND instr(c.body, picture.hash) > 0)",
           "s", notice != nullptr ? notice : "");
    if (db_status(store->db) == OK && db_changes(store->db) > 0) {
        erasure_plan_to_empty_log(store);
    }
}

/* ---- at the hub ---- */

static bool is_taken_down(struct store *store, const char *hash)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM uploaded_picture WHERE hash = ?1"
                  " AND NOT EXISTS(SELECT 1 FROM content WHERE kind IN('notice', 'photo', 'plan')"
                  "  AND instr(body, ?1) > 0)"
                  " AND NOT EXISTS(SELECT 1 FROM publication WHERE state = 'planned'"
                  "  AND instr(edits, ?1) > 0)",
                  "s", hash) != 0;
}

bool notice_pictures_is_withheld(struct store *store, const char *station, const char *hash)
{
    return station[0] != '\0' && is_taken_down(store, hash) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM publication WHERE instr(edits, ?1) > 0"
                  " AND instr(edits, '\"" KEY "\"') > 0"
                  " AND NOT EXISTS(SELECT 1 FROM publication own WHERE own.origin = ?2"
                  "  AND instr(own.edits, ?1) > 0)",
                  "ss", hash, station) != 0;
}

/* Adds to `found` the pictures in `value`, which is the edit's old or new value. `found` is
 * {NOTICE: {"title", "pictures": {HASH: true}}}. */
static void note_value(json_t *found, const struct edit *edit, const json_t *value)
{
    bool is_whole = edit_is_whole(edit);
    const json_t *hashes = is_whole ? json_object_get(value, KEY) : value;
    if (thing_kind(&edit->thing) != CONTENT_NOTICE || json_array_size(hashes) == 0 ||
        (!is_whole && !str_equal(edit->thing.key, KEY))) {
        return;
    }
    if (json_object_get(found, edit->thing.id) == nullptr) {
        json_object_set_new(found, edit->thing.id, json_pack("{s:{}}", KEY));
    }
    json_t *notice = json_object_get(found, edit->thing.id);
    if (is_whole && json_object_get(notice, "title") == nullptr) {
        json_object_set(notice, "title", json_object_get(value, "title"));
    }
    for (size_t i = 0; i < json_array_size(hashes); i++) {
        json_object_set_new(json_object_get(notice, KEY),
                            json_string_value(json_array_get(hashes, i)), json_true());
    }
}

/* Collects the notice pictures in the station's publications, which are the only way for a notice
 * to get an uploaded picture. The caller owns the result. */
static json_t *find_published(struct store *store, const char *station)
{
    json_t *found = json_object();
    struct query *query = db_query(store->db,
                                   "SELECT edits FROM publication WHERE origin = ?1"
                                   " AND instr(edits, '\"" KEY "\"') > 0"
                                   " ORDER BY changed_at DESC, op, station",
                                   "s", station);
    while (query_next(query)) {
        json_auto_t *edits = json_loads(query_text(query, 0), 0, nullptr);
        for (size_t i = 0; i < json_array_size(edits); i++) {
            struct edit edit = edit_at(edits, i);
            note_value(found, &edit, edit.now);
            note_value(found, &edit, edit.was);
        }
    }
    return found;
}

/* Returns the notice's title. A notice that still exists and has only lost some pictures is known
 * by its present title. */
static struct text find_title(struct store *store, const char *id, const json_t *noted,
                              struct arena *arena)
{
    struct query *query =
        db_query(store->db, "SELECT body FROM content WHERE kind = 'notice' AND id = ?1", "s", id);
    json_auto_t *now = query_next(query) ? json_loads(query_text(query, 0), 0, nullptr) : nullptr;
    query_end(query);
    const json_t *title = json_object_get(now != nullptr ? now : noted, "title");
    return (struct text){.zh = arena_strdup(arena, json_text(title, LANG_ZH)),
                         .en = arena_strdup(arena, json_text(title, LANG_EN))};
}

const struct taken_pictures *notice_pictures_list_taken(struct store *store, const char *station,
                                                        struct arena *arena, size_t *n)
{
    json_auto_t *found = find_published(store, station);
    struct taken_pictures *all = arena_array(arena, json_object_size(found) + 1, sizeof *all);
    const char *id = nullptr, *hash = nullptr;
    json_t *notice = nullptr, *mark = nullptr;
    *n = 0;
    json_object_foreach(found, id, notice)
    {
        json_t *hashes = json_object_get(notice, KEY);
        struct taken_pictures one = {
            .notice = arena_strdup(arena, id),
            .hashes = arena_array(arena, json_object_size(hashes) + 1, sizeof *one.hashes)};
        json_object_foreach(hashes, hash, mark)
        {
            if (is_taken_down(store, hash)) {
                one.hashes[one.n++] = arena_strdup(arena, hash);
            }
        }
        if (one.n > 0) {
            one.title = find_title(store, id, notice, arena);
            all[(*n)++] = one;
        }
    }
    return all;
}

const struct taken_pictures *notice_pictures_find_taken(struct store *store, const char *station,
                                                        const char *notice, struct arena *arena)
{
    size_t n = 0;
    const struct taken_pictures *all = notice_pictures_list_taken(store, station, arena, &n);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].notice, notice)) {
            return &all[i];
        }
    }
    return nullptr;
}

size_t notice_pictures_erase(struct store *store, const char *station, const char *notice)
{
    SCOPED_ARENA arena = {};
    const struct taken_pictures *taken = notice_pictures_find_taken(store, station, notice, &arena);
    if (taken == nullptr) {
        return 0;
    }
    for (size_t i = 0; i < taken->n; i++) {
        db_run(store->db, "DELETE FROM uploaded_picture WHERE hash = ?1", "s", taken->hashes[i]);
    }
    erasure_plan_to_empty_log(store);
    return taken->n;
}
