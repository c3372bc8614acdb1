/* Sends each station's kiosks the digest of its neighbours, as one row of the feed. The row follows
 * from the content, so no op records it. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "features/elsewhere/digest.h"

/* Puts the station's digest into the feed, but only if it has changed. `sent` is the body that the
 * feed has now, or NULL. */
static void put_digest(struct store *store, const char *station, const char *sent)
{
    SCOPED_ARENA arena = {};
    json_auto_t *digest = elsewhere_make_digest(store_catalogue_locked(store), station,
                                                store->env->wall(store->env->ctx));
    SCOPED_FREE char *body =
        digest != nullptr ? json_dumps(digest, JSON_COMPACT | JSON_SORT_KEYS) : nullptr;
    if (!str_equal(body != nullptr ? body : "", sent != nullptr ? sent : "")) {
        feed_put(store, ELSEWHERE_TABLE, station, arena_printf(&arena, "station:%s", station),
                 body);
    }
}

/* Updates the digest in the feed for the station whose id is `key`, or for all stations if `key` is
 * "". */
static void put_digests(struct store *store, const char *key)
{
    json_auto_t *sent = json_object();
    struct query *query = db_query(store->db,
                                   "SELECT key, body FROM feed WHERE tbl = '" ELSEWHERE_TABLE "'"
                                   " AND deleted = 0 AND (?1 = '' OR key = ?1) ORDER BY key",
                                   "s", key);
    while (query_next(query)) {
        json_object_set_new(sent, query_text(query, 0), json_string(query_text(query, 1)));
    }
    const struct catalogue *catalogue = store_catalogue_locked(store);
    for (size_t i = 0; key[0] == '\0' && i < catalogue->stations_len; i++) {
        if (json_object_get(sent, catalogue->stations[i].id) == nullptr) {
            put_digest(store, catalogue->stations[i].id, nullptr);
        }
    }
    const char *station = nullptr;
    json_t *body = nullptr;
    json_object_foreach(sent, station, body)
    {
        put_digest(store, station, json_string_value(body));
    }
}

static void note_change(struct store *store)
{
    if (db_status(store->db) == OK && db_changes(store->db) > 0) {
        edition_add(store);
    }
}

static void merge_digest(struct store *store, [[maybe_unused]] const char *key, const char *text,
                         const json_t *body)
{
    if (body == nullptr) {
        db_run(store->db, "DELETE FROM meta WHERE key = ?1", "s", ELSEWHERE_TABLE);
    } else {
        db_run(store->db,
               "INSERT INTO meta(key, value) VALUES(?1, ?2) ON CONFLICT(key)"
               " DO UPDATE SET value = excluded.value WHERE meta.value <> excluded.value",
               "ss", ELSEWHERE_TABLE, text);
    }
    note_change(store);
}

static void drop_digest(struct store *store, [[maybe_unused]] const char *own)
{
    db_run(store->db,
           "DELETE FROM meta WHERE key = ?1 AND NOT EXISTS (SELECT 1 FROM stage WHERE tbl = ?1)",
           "s", ELSEWHERE_TABLE);
    note_change(store);
}

static const struct replica_row rows[] = {
    {.table = ELSEWHERE_TABLE,
     .phase = PHASE_CONTENT,
     .put = put_digests,
     .merge = merge_digest,
     .drop = drop_digest},
    {},
};
const struct mechanism mechanism_elsewhere = {.rows = rows};
