#include "features/teams/recap_photos.h"

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/personal.h"
#include "core/store/envelopes/erase_at_once.h"
#include "core/store/internal.h"

size_t recap_photos_list(struct store *store, const char *event,
                         struct recap_photo out[RECAP_PHOTOS_MAX])
{
    size_t n = 0, len = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT o.id, p.op FROM recap_photo p JOIN op o ON o.n = p.op"
                 " JOIN envelope e ON e.op = p.op WHERE p.event = ?1 AND length(e.box) > 0"
                 " ORDER BY p.op LIMIT ?2",
                 "si", event, (int64_t)RECAP_PHOTOS_MAX);
    for (; query_next(query); n++) {
        const void *id = query_blob(query, 0, &len);
        hex_encode(id, len < OP_ID_SIZE ? len : OP_ID_SIZE, out[n].id);
        out[n].op = query_int(query, 1);
    }
    return n;
}

bool recap_photo_find(struct store *store, const char *event, const char *id,
                      struct recap_photo *out)
{
    struct recap_photo all[RECAP_PHOTOS_MAX];
    size_t n = recap_photos_list(store, event, all);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].id, id)) {
            *out = all[i];
            return true;
        }
    }
    return false;
}

enum status recap_photo_open(struct store *store, const struct hub_keys *keys,
                             const struct recap_photo *photo, struct arena *arena, char **jpeg,
                             size_t *len)
{
    struct query *query = db_query(
        store->db, "SELECT box FROM envelope WHERE op = ?1 AND box IS NOT NULL", "i", photo->op);
    if (!query_next(query)) {
        return ERR_NOT_FOUND;
    }
    size_t box_len = 0;
    const unsigned char *box = query_blob(query, 0, &box_len);
    enum status status = personal_open(keys, arena, box, box_len, jpeg, len);
    query_end(query);
    return status;
}

static bool is_recorded(struct store *store, const char *station, const char *event)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM recap WHERE event = ?1 AND station = ?2 AND minutes > 0"
                  " AND is_imported = 0",
                  "ss", event, station) != 0;
}

bool recap_takes_photos(struct store *store, const struct catalogue *catalogue, const char *station,
                        const char *event)
{
    struct recap_subject subject;
    return catalogue != nullptr && recap_subject_recall(catalogue, event, &subject) &&
           !subject.is_confidential && is_recorded(store, station, event);
}

/* ---- the ops ---- */

bool recap_photo_is_in_op(const struct application *a)
{
    return json_is_true(json_object_get(a->body.json, "photo"));
}

/* Returns the row number of the op that uploaded the photo to which the current op refers, even if
 * the photo is already erased. Returns 0 if the event has no such photo. */
static int64_t find_named(const struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT p.op FROM op o JOIN recap_photo p ON p.op = o.n"
                  " WHERE o.id = ?1 AND p.event = ?2",
                  "bs", a->body.op.bytes, sizeof a->body.op.bytes, row_text(a->body.json, "event"));
}

static enum reason find_objection(struct application *a)
{
    struct recap_photo all[RECAP_PHOTOS_MAX];
    const char *event = row_text(a->body.json, "event");
    if (!is_recorded(a->store, a->body.station, event)) {
        return REASON_UNKNOWN_SESSION;
    }
    if (a->kind == OP_RECAP_DROP) {
        return find_named(a) != 0 ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    }
    if (!a->op->has_envelope || a->body.by[0] == '\0') {
        return REASON_BAD_BODY;
    }
    if (!recap_takes_photos(a->store, store_catalogue_locked(a->store), a->body.station, event)) {
        return REASON_RECAP_CONFIDENTIAL;
    }
    return recap_photos_list(a->store, event, all) < RECAP_PHOTOS_MAX ? REASON_NONE
                                                                      : REASON_NOT_ALLOWED_NOW;
}

void recap_photo_judge(struct application *a)
{
    enum reason reason = REASON_NO_RIGHT;
    if (recap_may_record(a, false)) {
        reason = is_hub(a->store) ? find_objection(a) : REASON_NONE;
    }
    verdict_set_by_hub(a, reason);
}

void recap_photo_effect(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    if (a->kind == OP_RECAP_DROP) {
        erase_at_once(a, find_named(a));
    } else {
        db_run(a->store->db,
               "INSERT INTO recap_photo(event, op) VALUES(?1, ?2) ON CONFLICT DO NOTHING", "si",
               row_text(a->body.json, "event"), a->n);
    }
}

void recap_photos_erase(struct application *a, const char *event)
{
    struct recap_photo all[RECAP_PHOTOS_MAX];
    size_t n = is_hub(a->store) ? recap_photos_list(a->store, event, all) : 0;
    for (size_t i = 0; i < n; i++) {
        erase_at_once(a, all[i].op);
    }
}
