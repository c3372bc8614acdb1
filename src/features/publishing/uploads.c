#include "features/publishing/uploads.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/revision.h"

#define DUE_KIND "upload"
static_assert(sizeof DUE_KIND <= sizeof((struct due_row){}).kind, "the name of the job fits");

void uploads_put(struct store *store, const struct uploaded_picture *picture, const void *bytes,
                 size_t len, instant now)
{
    db_run(store->db,
           "INSERT INTO uploaded_picture(hash, width, height, at, bytes) VALUES(?1, ?2, ?3, ?4, ?5)"
           " ON CONFLICT(hash) DO UPDATE SET at = excluded.at",
           "siiib", picture->hash, (int64_t)picture->width_px, (int64_t)picture->height_px, now,
           bytes, len);
    if (db_int(store->db, 0, "SELECT 1 FROM due WHERE kind = ?1", "s", DUE_KIND) == 0) {
        due_set(store, DUE_KIND, "", now + DAY_S);
    }
}

bool uploads_find(struct store *store, const char *hash, struct uploaded_picture *out)
{
    struct query *query = db_query(
        store->db, "SELECT width, height FROM uploaded_picture WHERE hash = ?1", "s", hash);
    if (!query_next(query)) {
        return false;
    }
    out->width_px = (int)query_int(query, 0);
    out->height_px = (int)query_int(query, 1);
    query_end(query);
    return str_copy(out->hash, sizeof out->hash, hash);
}

/* Returns the hashes of the old uploads that no content, draft or recent publication names. */
static json_t *list_unused(struct store *store, instant now)
{
    json_t *hashes = json_array();
    struct query *query = db_query(
        store->db,
        "SELECT hash FROM uploaded_picture WHERE abs(at - ?1) >= ?2"
        " AND NOT EXISTS(SELECT 1 FROM content c WHERE c.kind IN('photo', 'plan', 'notice')"
        "  AND instr(c.body, uploaded_picture.hash) > 0)"
        " AND NOT EXISTS(SELECT 1 FROM draft d WHERE instr(d.edits, uploaded_picture.hash) > 0)"
        " AND NOT EXISTS(SELECT 1 FROM publication p"
        "  WHERE (p.state IN('planned', 'in_force') OR p.changed_at > ?1 - ?3)"
        "  AND instr(p.edits, uploaded_picture.hash) > 0) ORDER BY hash",
        "iii", now, (int64_t)UPLOAD_KEPT_S, (int64_t)UPLOAD_KEPT_AFTER_END_S);
    while (query_next(query)) {
        json_array_append_new(hashes, json_string(query_text(query, 0)));
    }
    return hashes;
}

/* Deletes unused uploaded pictures, except those that undoing the last bulk load of content would
 * restore. That load's record is large, so it is read only if a picture is about to be deleted. */
static void delete_unneeded(struct store *store, [[maybe_unused]] const struct due_row *due,
                            instant now)
{
    SCOPED_ARENA arena = {};
    struct revision_load load;
    json_auto_t *unused = list_unused(store, now);
    bool has_load = json_array_size(unused) > 0 && revision_read_load(store, 0, &arena, &load);
    for (size_t i = 0; i < json_array_size(unused); i++) {
        const char *hash = json_string_value(json_array_get(unused, i));
        if (!has_load || !revision_load_names(&load, hash)) {
            db_run(store->db, "DELETE FROM uploaded_picture WHERE hash = ?1", "s", hash);
        }
    }
    if (db_int(store->db, 0, "SELECT 1 FROM uploaded_picture LIMIT 1", "") != 0) {
        due_set(store, DUE_KIND, "", now + DAY_S);
    } else {
        db_run(store->db, "DELETE FROM due WHERE kind = ?1", "s", DUE_KIND);
    }
}

static const struct due_kind due[] = {{DUE_KIND, delete_unneeded, due_run_by}, {0}};
const struct mechanism mechanism_uploads = {.due = due};
