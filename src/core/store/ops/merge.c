/* Merging what the hub says into a kiosk's replica. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/crypto/card.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "core/store/vault_private.h"

#define LOG_MODULE "merge"
#include "base/log.h"

/* ---- staging ---- */

enum status replica_stage(struct store *store, const json_t *rows, bool drops_staged)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    if (drops_staged) {
        db_run(store->db, "DELETE FROM stage", "");
    }
    size_t i;
    const json_t *row;
    json_array_foreach(rows, i, row)
    {
        const json_t *body = json_object_get(row, "b");
        bool is_deleted = row_int(row, "d") != 0;
        char *text = is_deleted ? NULL : json_dumps(body, JSON_COMPACT);
        const struct vault_table *table = vault_find_table(store, row_text(row, "t"));
        struct buf sealed = {0};
        if (table != NULL && text != NULL) {
            vault_stage(store, table, row_text(row, "k"), text, &sealed);
        }
        db_run(store->db,
               "INSERT INTO stage(tbl, key, deleted, body) VALUES(?1, ?2, ?3, ?4)"
               " ON CONFLICT(tbl, key) DO UPDATE SET deleted = excluded.deleted,"
               " body = excluded.body",
               "ssis", row_text(row, "t"), row_text(row, "k"), (int64_t)is_deleted,
               sealed.len > 0 ? sealed.data
               : text != NULL ? text
                              : "");
        buf_fini(&sealed);
        free(text);
    }
    return store_commit(store);
}

/* ---- one row of each replicated table ---- */

static void merge_setting(struct store *store, const char *key, const char *text,
                          const json_t *body)
{
    (void)text;
    if (body == NULL) {
        db_run(store->db, "DELETE FROM setting WHERE key = ?1", "s", key);
        return;
    }
    db_run(store->db,
           "INSERT INTO setting(key, value) VALUES(?1, ?2)"
           " ON CONFLICT(key) DO UPDATE SET value = excluded.value",
           "ss", key, row_text(body, "value"));
}

/* ---- verdicts ---- */

/* An answer that comes this late finds nobody before the screen: what they were told stands on
 * their slip. */
enum { HAS_LEFT_S = 60 };

/* Whoever made the op (id, code, reason, wall, acked) has to hear of this verdict from staff. */
static void note_dispute(struct store *store, const char *id_hex, struct query *op,
                         const struct verdict *verdict)
{
    char told[64];
    instant now = store->env->wall(store->env->ctx);
    const char *code = query_text(op, 2);
    bool is_bad = verdict->code == VERDICT_REFUSED || verdict->code == VERDICT_PARKED;
    bool was_good = !str_equal(code, "refused") && !str_equal(code, "parked");
    bool has_left = now - query_int(op, 4) > HAS_LEFT_S && query_text(op, 5)[0] != '\0';
    /* What a member has read was told to nobody. */
    bool is_reading = str_equal(query_text(op, 1), op_kind_word(OP_OPEN));
    if (is_bad && was_good && !is_reading && query_int(op, 6) == 0 &&
        (has_left || verdict->code == VERDICT_PARKED)) {
        snprintf(told, sizeof told, "%s %s", code, query_text(op, 3));
        staff_tell(store, now, "dispute", id_hex, told);
    }
}

/* A card's id gives no phone number away, and an offline kiosk counts the quota by it. */
static bool keeps_key(struct store *store, int64_t op, int kind, const struct verdict *verdict)
{
    if (kind != OP_HAND_OUT || verdict->code != VERDICT_ACCEPTED) {
        return false;
    }
    size_t len = 0;
    struct query *query =
        db_query(store->db, "SELECT contact FROM envelope WHERE op = ?1", "i", op);
    const unsigned char *key = query_next(query) ? query_blob(query, 0, &len) : NULL;
    bool is_card = key != NULL && len == HASH_SIZE && card_is_key(key);
    query_end(query);
    return is_card;
}

static void take_verdict(struct store *store, const char *id_hex, const json_t *object)
{
    struct op_id id;
    struct verdict verdict;
    if (!hex_decode(id_hex, id.bytes, sizeof id.bytes) ||
        verdict_from_object(object, &verdict) != OK) {
        LOG_WARN("the hub sent an invalid verdict for op %.32s; it is ignored", id_hex);
        return;
    }
    struct query *query = db_query(
        store->db, "SELECT n, kind, code, reason, wall, ticket, acked FROM op WHERE id = ?1", "b",
        id.bytes, sizeof id.bytes);
    if (!query_next(query)) {
        return;
    }
    note_dispute(store, id_hex, query, &verdict);
    int64_t n = query_int(query, 0);
    int kind = op_kind_parse(query_text(query, 1));
    query_end(query);
    struct buf data = {0};
    verdict_to_json(&verdict, &data);
    /* An op that is offered again gets its verdict again, when rows may have gone on since. */
    bool is_news = db_int(store->db, 0, "SELECT 1 FROM op WHERE n = ?1 AND acked = 1 AND data = ?2",
                          "is", n, data.data) == 0;
    db_run(store->db,
           "UPDATE op SET code = ?2, reason = ?3, data = ?4, judged_at = ?5, acked = 1"
           " WHERE n = ?1",
           "isssi", n, verdict_code_word(verdict.code), reason_word(verdict.reason), data.data,
           verdict.judged_at);
    if (verdict.code != VERDICT_PROVISIONAL && !keeps_key(store, n, kind, &verdict)) {
        /* The contact key may lie here only as long as the op waits for the hub: beside
         * a masked number it would give the whole one away. */
        db_run(store->db,
               "UPDATE envelope SET contact = NULL WHERE op = ?1 AND contact IS NOT NULL", "i", n);
        if (db_changes(store->db) > 0) {
            erasure_plan_to_empty_log(store);
        }
    }
    const struct mechanism *mechanism = kind >= 0 ? mechanism_of(store, (enum op_kind)kind) : NULL;
    if (is_news && mechanism != NULL && mechanism->follow != NULL) {
        mechanism->follow(store, n, &verdict);
    }
    buf_fini(&data);
}

static void merge_verdict(struct store *store, const char *key, const char *text,
                          const json_t *body)
{
    (void)text;
    if (body != NULL) {
        take_verdict(store, key, body);
    }
}

static void drop_settings(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM setting WHERE key NOT IN (SELECT key FROM stage WHERE tbl = 'setting')",
           "");
}

static void put_verdict(struct store *store, const char *id_hex)
{
    struct op_id id;
    if (!hex_decode(id_hex, id.bytes, sizeof id.bytes)) {
        return;
    }
    struct query *query = db_query(store->db, "SELECT data, kiosk FROM op WHERE id = ?1", "b",
                                   id.bytes, sizeof id.bytes);
    if (!query_next(query)) {
        return;
    }
    struct buf body = {0};
    char scope[48];
    buf_puts(&body, query_text(query, 0));
    snprintf(scope, sizeof scope, "kiosk:%s", query_text(query, 1));
    query_end(query);
    feed_put(store, "verdict", id_hex, scope, body.data);
    buf_fini(&body);
}

/* Whoever has not heard of it by now has forgotten the op. */
static bool verdict_is_over(struct store *store, const char *id_hex, instant before)
{
    (void)store;
    (void)id_hex;
    (void)before;
    return true;
}

static const struct replica_row rows[] = {
    {"setting", PHASE_CONTENT, NULL, merge_setting, drop_settings, NULL, NULL},
    {"verdict", PHASE_VERDICT, put_verdict, merge_verdict, NULL, verdict_is_over, NULL},
    {0},
};
const struct mechanism mechanism_shared = {.rows = rows};

/* ---- the merge ---- */

static void merge_table(struct store *store, const struct replica_row *row)
{
    struct query *query =
        db_query(store->db, "SELECT key, deleted, body FROM stage WHERE tbl = ?1", "s", row->table);
    while (query_next(query)) {
        json_t *body = query_int(query, 1) != 0 ? NULL : json_loads(query_text(query, 2), 0, NULL);
        row->merge(store, query_text(query, 0), query_text(query, 2), body);
        json_decref(body);
    }
    query_end(query);
}

static void merge_staged(struct store *store)
{
    for (int phase = 0; phase < PHASE_COUNT; phase++) {
        for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
            const struct replica_row *row = store->mechanisms[m]->rows;
            for (; row != NULL && row->table != NULL; row++) {
                if ((int)row->phase == phase && (store->mechanisms[m]->vault == NULL ||
                                                 vault_find_table(store, row->table) == NULL)) {
                    merge_table(store, row);
                }
            }
        }
    }
}

/* After a snapshot, what did not come again is gone; own promises and identity stay. */
static void drop_unseen(struct store *store)
{
    char own[META_VALUE_MAX] = "";
    store_meta_get(store, "kiosk", own, sizeof own);
    for (size_t m = 0; store->mechanisms[m] != NULL; m++) {
        const struct replica_row *row = store->mechanisms[m]->rows;
        for (; row != NULL && row->table != NULL; row++) {
            if (row->drop != NULL) {
                row->drop(store, own);
            }
        }
    }
}

static enum status run_after_snapshot(struct store *store)
{
    enum status status = OK;
    for (const struct mechanism *const *one = store->mechanisms; status == OK && *one != NULL;
         one++) {
        status = (*one)->after_snapshot != NULL ? (*one)->after_snapshot(store) : OK;
    }
    return status;
}

static void set_cursor(struct store *store, const struct feed_cursor *cursor)
{
    char seq[32];
    snprintf(seq, sizeof seq, "%lld", (long long)cursor->seq);
    if (store_meta_set(store, "cursor_run", cursor->run) != OK ||
        store_meta_set(store, "cursor_seq", seq) != OK) {
        return; /* sticks in the db and fails the merge */
    }
}

enum status replica_merge(struct store *store, const json_t *verdicts, bool is_complete,
                          bool is_snapshot, const struct feed_cursor *cursor)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    size_t i;
    const json_t *row;
    if (is_complete) {
        vault_drop_answered(store);
    }
    json_array_foreach(verdicts, i, row)
    {
        take_verdict(store, row_text(row, "id"), json_object_get(row, "verdict"));
    }
    vault_drop_refused(store);
    if (is_complete) {
        if (is_snapshot) {
            drop_unseen(store);
        }
        merge_staged(store);
        vault_merge(store, is_snapshot);
        status = is_snapshot ? run_after_snapshot(store) : OK;
        db_run(store->db, "DELETE FROM stage", "");
        set_cursor(store, cursor);
    }
    if (status == OK) {
        status = store_commit(store);
    } else {
        store_rollback(store);
    }
    catalogue_forget(store);
    return status;
}

void replica_cursor(struct store *store, struct feed_cursor *out)
{
    char text[META_VALUE_MAX];
    struct feed_cursor cursor = {0};
    if (store_meta_get(store, "cursor_run", text, sizeof text)) {
        str_copy(cursor.run, sizeof cursor.run, text);
    }
    if (store_meta_get(store, "cursor_seq", text, sizeof text)) {
        str_to_int(text, 0, INT64_MAX, &cursor.seq);
    }
    *out = cursor;
}

static bool is_behind_last(struct store *store)
{
    enum { NOISE_S = 2 };
    return store->env->wall(store->env->ctx) < store_meta_int(store, "last_wall", 0) - NOISE_S;
}

bool store_was_clock_set_back(struct store *store)
{
    return store->env->wall(store->env->ctx) < EARLIEST_CLOCK || is_behind_last(store);
}

/* The start of the machine in which the hub's clock was measured last. */
#define META_BOOT "boot"

static int64_t boot_now(const struct store *store)
{
    return store->env->boot != NULL ? store->env->boot(store->env->ctx) : 0;
}

bool replica_lost_time(struct store *store)
{
    enum { DRIFT_S = HOUR_S }; /* between the battery's clock and the one that ran beside it */
    int64_t boot = boot_now(store);
    if (store->env->wall(store->env->ctx) < EARLIEST_CLOCK) {
        /* It begins anew with the machine, and is as good as any while that runs. */
        return store_meta_int(store, "offset", 0) == 0 ||
               store_meta_int(store, META_BOOT, -1) != boot || is_behind_last(store);
    }
    return boot != 0 && store_meta_int(store, META_BOOT, boot) != boot &&
           store->env->battery(store->env->ctx) < store_meta_int(store, "last_wall", 0) - DRIFT_S;
}

bool replica_offset(struct store *store, int64_t *offset_s)
{
    char text[META_VALUE_MAX];
    int64_t measured = 0;
    /* One that stood before EARLIEST_CLOCK and does no more was set right. */
    bool was_set = (store_meta_int(store, "last_wall", 0) < EARLIEST_CLOCK) !=
                   (store->env->wall(store->env->ctx) < EARLIEST_CLOCK);
    if (!store_meta_get(store, "offset", text, sizeof text) ||
        !str_to_int(text, INT64_MIN, INT64_MAX, &measured) || was_set || is_behind_last(store) ||
        replica_lost_time(store)) {
        return false;
    }
    *offset_s = measured;
    return true;
}

enum status replica_forget_offset(struct store *store)
{
    enum status status = store_begin(store);
    if (status == OK) {
        db_run(store->db, "DELETE FROM meta WHERE key = 'offset'", "");
        status = store_commit(store);
    }
    return status;
}

enum status replica_set_offset(struct store *store, int64_t offset_s)
{
    char text[32];
    char now[32];
    int64_t known = 0, boot = boot_now(store);
    if (replica_offset(store, &known) && known == offset_s &&
        store_meta_int(store, META_BOOT, 0) == boot) {
        return OK;
    }
    snprintf(now, sizeof now, "%lld", (long long)offset_s);
    snprintf(text, sizeof text, "%lld", (long long)store->env->wall(store->env->ctx));
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    store_meta_int_set(store, META_BOOT, boot);
    if (store_meta_set(store, "offset", now) != OK ||
        store_meta_set(store, "last_wall", text) != OK) {
        status = db_status(store->db);
        store_rollback(store);
        return status;
    }
    return store_commit(store);
}

enum status replica_give_back(struct store *store, instant now)
{
    char kiosk[META_VALUE_MAX] = "";
    char session[CONTENT_ID_SIZE];
    store_meta_get(store, "kiosk", kiosk, sizeof kiosk);
    for (int i = 0; i < 100; i++) {
        struct query *query =
            db_query(store->db,
                     "SELECT session, CASE WHEN recall < granted - returned - drawn THEN recall"
                     " ELSE granted - returned - drawn END FROM pool"
                     " WHERE owner = ?1 AND recall > 0 AND granted - returned - drawn > 0 LIMIT 1",
                     "s", kiosk);
        if (!query_next(query)) {
            break;
        }
        int64_t seats = query_int(query, 1);
        str_copy(session, sizeof session, query_text(query, 0));
        query_end(query);
        char body[160];
        struct verdict verdict;
        struct apply_context context = {.arrived_at = now};
        snprintf(body, sizeof body, "{\"session\":\"%s\",\"seats\":%lld}", session,
                 (long long)seats);
        enum status status =
            store_submit(store, OP_GIVE_BACK, body, NULL, &context, NULL, &verdict);
        if (status != OK) {
            return status;
        }
    }
    enum status status = db_status(store->db);
    db_clear(store->db);
    return status;
}

enum status replica_enrolled(struct store *store, const struct replica_identity *identity)
{
    static const unsigned char none[HASH_SIZE];
    char number[32];
    snprintf(number, sizeof number, "%lld", (long long)identity->number);
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    db_run(store->db,
           "INSERT INTO kiosk(id, station, number, key, state, enrolled_at, incarnation, last_seq,"
           " chain, last_contact) VALUES(?1, ?2, ?3, ?4, 'active', 0, ?5, 0, ?6, 0)"
           " ON CONFLICT(id) DO NOTHING",
           "ssibib", identity->kiosk, identity->station, identity->number, identity->key,
           (size_t)HASH_SIZE, identity->incarnation, none, sizeof none);
    if (store_meta_set(store, "kiosk", identity->kiosk) != OK ||
        store_meta_set(store, "station", identity->station) != OK ||
        /* Enrolled again it may be at another station: all that is in force comes anew. */
        store_meta_set(store, "cursor_run", "") != OK ||
        store_meta_set(store, "number", number) != OK ||
        store_meta_set(store, "hub_key", identity->hub_key_hex) != OK) {
        status = db_status(store->db);
        store_rollback(store);
        return status;
    }
    return store_commit(store);
}
