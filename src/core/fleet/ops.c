/* Kiosks come and go; envelopes are erased. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/fleet/name.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"

/* One that was retired, or moves, is enrolled again as who it was, by its key. */
static void enroll_judge(struct application *a)
{
    bool is_taken =
        db_int(a->store->db, 0,
               "SELECT 1 FROM kiosk WHERE (id = ?1 OR number = ?2)"
               " AND NOT (id = ?1 AND number = ?2 AND key = ?3)",
               "sib", a->body.kiosk, a->body.number, a->body.key, sizeof a->body.key) != 0;
    bool fits = a->body.number < NUMBER_ENROLMENTS;
    verdict_set(a, is_taken || !fits ? VERDICT_REFUSED : VERDICT_ACCEPTED, REASON_NONE);
}

static void enroll_effect(struct application *a)
{
    static const unsigned char none[HASH_SIZE];
    db_run(a->store->db,
           "INSERT INTO kiosk(id, station, number, key, state, enrolled_at, incarnation, last_seq,"
           " chain, last_contact) VALUES(?1, ?2, ?3, ?4, 'active', ?5, 0, 0, ?6, ?5)"
           " ON CONFLICT(id) DO UPDATE SET station = excluded.station, state = 'active'",
           "ssibib", a->body.kiosk, a->body.station, a->body.number, a->body.key,
           sizeof a->body.key, a->judged_at, none, sizeof none);
    heads_flush(a->store);
    feed_mark(a->store, "kiosk", a->body.kiosk);
    if (!a->store->is_rebuilding) {
        due_set(a->store, "lend", a->body.station, a->judged_at);
    }
}

static void retire_judge(struct application *a)
{
    bool is_active =
        db_int(a->store->db, 0, "SELECT 1 FROM kiosk WHERE id = ?1 AND state = 'active'", "s",
               a->body.kiosk) != 0;
    verdict_set(a, is_active ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_active ? REASON_NONE : REASON_RETIRED);
}

/* Its places go back to the hub's pools; what it promised offline and nobody knows of yet will
 * show as excess when it turns up. Taken back later, it hears that they are not its own any more.
 */
static void retire_effect(struct application *a)
{
    struct db *db = a->store->db;
    char pool[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
    struct query *query = db_query(db,
                                   "SELECT session FROM pool WHERE owner = ?1"
                                   " AND granted - returned - drawn > 0 ORDER BY session",
                                   "s", a->body.kiosk);
    while (query_next(query)) {
        feed_mark(a->store, "session", query_text(query, 0));
        snprintf(pool, sizeof pool, "%.63s/%.19s", query_text(query, 0), a->body.kiosk);
        feed_mark(a->store, "pool", pool);
    }
    query_end(query);
    db_run(
        db,
        "UPDATE pool SET granted = granted + (SELECT k.granted - k.returned - k.drawn FROM pool k"
        "  WHERE k.session = pool.session AND k.owner = ?1)"
        " WHERE owner = 'hub' AND session IN (SELECT session FROM pool WHERE owner = ?1"
        "  AND granted - returned - drawn > 0)",
        "s", a->body.kiosk);
    db_run(db,
           "UPDATE pool SET returned = returned + (granted - returned - drawn)"
           " WHERE owner = ?1 AND granted - returned - drawn > 0",
           "s", a->body.kiosk);
    query = db_query(db, "UPDATE kiosk SET state = 'retired' WHERE id = ?1 RETURNING station", "s",
                     a->body.kiosk);
    char station[KIOSK_ID_SIZE] = "";
    while (query_next(query)) {
        str_copy(station, sizeof station, query_text(query, 0));
    }
    if (station[0] != '\0' && !a->store->is_rebuilding) {
        due_set(a->store, "lend", station, a->judged_at); /* The other kiosks get its share. */
    }
    db_run(db, "UPDATE call SET closed_at = ?2 WHERE kiosk = ?1 AND closed_at IS NULL", "si",
           a->body.kiosk, a->judged_at);
    feed_mark(a->store, "call", a->body.kiosk);
    heads_flush(a->store);
    feed_mark(a->store, "kiosk", a->body.kiosk);
}

static void name_judge(struct application *a)
{
    char name[KIOSK_NAME_SIZE];
    bool is_good = take_text(a->body.json, "name", name, sizeof name) &&
                   db_int(a->store->db, 0, "SELECT 1 FROM kiosk WHERE id = ?1", "s", a->body.kiosk);
    verdict_set(a, is_good ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_good ? REASON_NONE : REASON_BAD_BODY);
}

/* A rebuild leaves the settings as they are. A failed write fails the op by itself. */
static void name_effect(struct application *a)
{
    if (!a->store->is_rebuilding) {
        enum status status =
            kiosk_name_write(a->store, a->body.kiosk, row_text(a->body.json, "name"));
        (void)status;
    }
}

static int64_t find_erased(struct application *a)
{
    return db_int(a->store->db, 0, "SELECT n FROM op WHERE id = ?1", "b", a->body.op.bytes,
                  sizeof a->body.op.bytes);
}

static void erase_judge(struct application *a)
{
    int64_t op = find_erased(a);
    bool is_there = db_int(a->store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1", "i", op) != 0 ||
                    typed_is_kept(a->store, op);
    verdict_set(a, is_there ? VERDICT_ACCEPTED : VERDICT_REFUSED, REASON_NONE);
}

static void erase_effect(struct application *a)
{
    int64_t op = find_erased(a);
    erasure_reach_copies(a->store, &a->body.op);
    db_run(a->store->db,
           "UPDATE envelope SET box = NULL, contact = NULL, erase_at = NULL WHERE op = ?1", "i",
           op);
    typed_erase(a->store, op);
}

/* ---- replication ---- */

static void put_kiosk(struct store *store, const char *id)
{
    struct query *query =
        db_query(store->db, "SELECT station, number, key, state FROM kiosk WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return;
    }
    size_t len = 0;
    const void *key = query_blob(query, 2, &len);
    char hex[2 * HASH_SIZE + 1] = "";
    if (len == HASH_SIZE) {
        hex_encode(key, len, hex);
    }
    char body[256];
    snprintf(body, sizeof body,
             "{\"station\":\"%s\",\"number\":%lld,\"key\":\"%s\",\"state\":\"%s\"}",
             query_text(query, 0), (long long)query_int(query, 1), hex, query_text(query, 3));
    query_end(query);
    feed_put(store, "kiosk", id, "*", body);
}

static void merge_kiosk(struct store *store, const char *key, const char *text,
                        const struct json_t *body)
{
    static const unsigned char none[HASH_SIZE];
    unsigned char public_key[HASH_SIZE];
    (void)text;
    if (body == NULL || !hex_decode(row_text(body, "key"), public_key, sizeof public_key)) {
        return; /* kiosks are retired, never deleted */
    }
    db_run(store->db,
           "INSERT INTO kiosk(id, station, number, key, state, enrolled_at, incarnation, last_seq,"
           " chain, last_contact) VALUES(?1, ?2, ?3, ?4, ?5, 0, 0, 0, ?6, 0)"
           " ON CONFLICT(id) DO UPDATE SET station = excluded.station, key = excluded.key,"
           " state = excluded.state",
           "ssibsb", key, row_text(body, "station"), row_int(body, "number"), public_key,
           sizeof public_key, row_text(body, "state"), none, sizeof none);
}

static void drop_kiosks(struct store *store, const char *own)
{
    db_run(store->db,
           "DELETE FROM kiosk WHERE id <> ?1"
           " AND id NOT IN (SELECT key FROM stage WHERE tbl = 'kiosk')",
           "s", own);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_ENROLL, BY_HUB, "kiosk station", enroll_judge, enroll_effect},
    {OP_RETIRE, BY_HUB, "kiosk", retire_judge, retire_effect},
    {OP_KIOSK_NAME, BY_HUB, "kiosk", name_judge, name_effect},
    {OP_ERASE, BY_HUB, "op", erase_judge, erase_effect},
    {0},
};
static const struct replica_row rows[] = {
    {"kiosk", PHASE_KIOSKS, put_kiosk, merge_kiosk, drop_kiosks, NULL, NULL},
    {0},
};
const struct mechanism mechanism_fleet = {.ops = ops, .rows = rows};
