#include "base/scope.h"
#include "core/store/repair/rescue.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <jansson.h>

#include "base/file.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "core/store/ops/replica.h"
#include "core/store/repair/repair_report.h"
#include "core/store/vault.h"
#include "lib/db/columns.h"
#include "lib/sqlite/db.h"

#define LOG_MODULE "repair"
#include "base/log.h"

constexpr int FILE_MAX = 1 << 30;
constexpr int TURN_STEP = 1024;

/* An op that was read from the damaged database or from the spare file. */
struct found_op {
    int64_t n;
    struct op op;
    struct envelope envelope;
    bool has_box, is_acked, is_from_spare;
    struct verdict verdict;
    instant arrived_at;
};

struct rescue {
    struct store *fresh;
    const char *old_path;
    struct db *old; /* the damaged database, or NULL if it cannot be opened */
    const struct spare_contents *spare;
    struct arena arena;
    struct found_op *ops;
    size_t ops_len, ops_room;
    bool has_all_old_ops;
    bool is_renumbered; /* some op has a different row number than in the old database */
    int64_t unsent;
    json_t *tickets; /* the keys are the ticket numbers whose ops may be lost */
};

/* ---- collecting ops ---- */

static bool parse_envelope(struct rescue *rescue, const json_t *row, struct found_op *found)
{
    struct envelope *envelope = &found->envelope;
    unsigned char hash[HASH_SIZE];
    size_t len = strlen(row_text(row, "box")) / 2;
    unsigned char *box = arena_alloc(&rescue->arena, len + 1);
    *envelope = (struct envelope){
        .box = box, .box_len = len, .erase_days = (int32_t)row_int(row, "erase_days")};
    envelope->has_contact = hex_decode(row_text(row, "contact"), envelope->contact, HASH_SIZE);
    found->has_box = len > 0 && hex_decode(row_text(row, "box"), box, len) &&
                     str_copy(envelope->key_id, sizeof envelope->key_id, row_text(row, "key_id"));
    if (!found->op.has_envelope || (found->is_acked && !envelope->has_contact)) {
        /* The envelope's hash cannot be checked, because it covers the contact key (the hash of a
         * phone number), which the kiosk erases once the hub has it. */
        return true;
    }
    if (!envelope->has_contact && found->verdict.code != VERDICT_PROVISIONAL) {
        /* The envelope's hash cannot be checked, because it covers the contact key (the hash of a
         * phone number), which a rider's check-in loses after a day, even if it is unsent. */
        return found->has_box;
    }
    envelope_hash(rescue->fresh->env, envelope, hash);
    return found->has_box && memcmp(hash, found->op.envelope_hash, sizeof hash) == 0;
}

static bool add_op(struct rescue *rescue, const json_t *row, bool is_from_spare)
{
    struct found_op found = {.n = row_int(row, "n"),
                             .is_acked = row_int(row, "acked") != 0,
                             .is_from_spare = is_from_spare,
                             .arrived_at = row_int(row, "arrived_at"),
                             .op = {.incarnation = row_int(row, "incarnation"),
                                    .seq = row_int(row, "seq"),
                                    .wall = row_int(row, "wall"),
                                    .has_offset = json_is_integer(json_object_get(row, "offset")),
                                    .offset_s = row_int(row, "offset"),
                                    .revision = row_int(row, "revision"),
                                    .body = arena_strdup(&rescue->arena, row_text(row, "body"))}};
    struct op *op = &found.op;
    op->has_envelope = hex_decode(row_text(row, "envelope_hash"), op->envelope_hash, HASH_SIZE);
    if (found.n <= 0 || found.n > INT32_MAX ||
        !hex_decode(row_text(row, "id"), op->id.bytes, sizeof op->id.bytes) ||
        !hex_decode(row_text(row, "chain"), op->chain, sizeof op->chain) ||
        !str_copy(op->kiosk, sizeof op->kiosk, row_text(row, "kiosk")) ||
        !str_copy(op->kind, sizeof op->kind, row_text(row, "kind")) ||
        verdict_from_json(row_text(row, "verdict"), &found.verdict) != OK ||
        !parse_envelope(rescue, row, &found)) {
        return false;
    }
    if (rescue->ops_len == rescue->ops_room) {
        rescue->ops_room = 2 * rescue->ops_room + 64;
        rescue->ops = xrealloc(rescue->ops, rescue->ops_room * sizeof found);
    }
    rescue->ops[rescue->ops_len++] = found;
    return true;
}

/* Collects the ops that the query yields from the damaged database. Returns the row of the last op
 * that could be read, or 0. */
static int64_t add_old_ops(struct rescue *rescue, struct query *query)
{
    int64_t n = 0;
    while (query_next(query)) {
        json_auto_t *row = json_loads(query_text(query, 1), 0, nullptr);
        n = query_int(query, 0);
        if (!add_op(rescue, row, false)) {
            rescue->has_all_old_ops = false;
        }
    }
    return n;
}

/* Sorts ops by their row. An op from the old database comes before its copy from the spare file,
 * because its verdict is newer. */
static int compare_ops(const void *left, const void *right)
{
    const struct found_op *a = left, *b = right;
    return a->n != b->n ? (a->n > b->n) - (a->n < b->n) : a->is_from_spare - b->is_from_spare;
}

static void sort_ops(struct rescue *rescue)
{
    if (rescue->ops_len > 0) {
        qsort(rescue->ops, rescue->ops_len, sizeof *rescue->ops, compare_ops);
    }
}

/* Drops the rescued ops that do not match their hash. That is the only check for a database from an
 * older software version, which has no page checksums. */
static void drop_altered_ops(struct rescue *rescue)
{
    struct op previous = {};
    size_t kept = 0;
    sort_ops(rescue);
    for (size_t i = 0; i < rescue->ops_len; i++) {
        unsigned char expected[HASH_SIZE];
        struct op op = rescue->ops[i].op;
        op_chain(rescue->fresh->env, previous.chain, &op, expected);
        if (op.seq == previous.seq + 1 && !vault_is_boxed(op.body) &&
            memcmp(expected, op.chain, sizeof expected) != 0) {
            rescue->has_all_old_ops = false;
        } else {
            rescue->ops[kept++] = rescue->ops[i];
        }
        previous = op;
    }
    rescue->ops_len = kept;
}

static void collect_ops(struct rescue *rescue)
{
    if (rescue->old != nullptr) {
        rescue->has_all_old_ops = true;
        int64_t n = add_old_ops(rescue, db_query(rescue->old, SPARE_OPS_SQL " ORDER BY o.n", ""));
        if (db_status(rescue->old) != OK) {
            /* The table is read again backwards, to reach the ops that lie behind the damaged
             * page. */
            rescue->has_all_old_ops = false;
            add_old_ops(
                rescue,
                db_query(rescue->old, SPARE_OPS_SQL " WHERE o.n > ?1 ORDER BY o.n DESC", "i", n));
        }
        drop_altered_ops(rescue);
    }
    for (size_t i = 0; i < json_array_size(rescue->spare->ops); i++) {
        (void)add_op(rescue, json_array_get(rescue->spare->ops, i), true);
    }
    sort_ops(rescue);
}

/* ---- storing ops ---- */

static void insert_op(struct application *a, const struct found_op *found)
{
    const struct op *op = &found->op;
    const struct envelope *envelope = &found->envelope;
    SCOPED_BUF data = {};
    verdict_to_json(&found->verdict, &data);
    /* The op's place in the hash chain is left for outbox_new_life, which afterwards puts it into a
     * new chain. */
    db_run(a->store->db,
           "INSERT INTO op(n, id, kiosk, incarnation, seq, kind, ticket, wall, offset_s, revision,"
           " body, envelope_hash, chain, arrived_at, judged_at, code, reason, data, turn, acked,"
           " helper) VALUES(?1, ?2, ?3, 0, ?1, ?4, nullif(?5, ''), ?6, iif(?7, ?8, NULL), ?9, ?10,"
           " ?11, x'', ?12, ?13, ?14, ?15, ?16, ?17, ?18, ?19)",
           "ibsssiiiisbiisssiis", a->n, op->id.bytes, sizeof op->id.bytes, op->kiosk, op->kind,
           a->body.ticket, op->wall, (int64_t)op->has_offset, op->offset_s, op->revision, op->body,
           op->has_envelope ? op->envelope_hash : nullptr, (size_t)HASH_SIZE, found->arrived_at,
           a->judged_at, verdict_code_word(found->verdict.code), reason_word(found->verdict.reason),
           data.data, a->turn, (int64_t)found->is_acked, a->body.helper);
    if (found->has_box) {
        db_run(a->store->db,
               "INSERT INTO envelope(op, key_id, box, contact, erase_days)"
               " VALUES(?1, ?2, ?3, ?4, ?5)",
               "isbbi", a->n, envelope->key_id, envelope->box, envelope->box_len,
               envelope->has_contact ? envelope->contact : nullptr, (size_t)HASH_SIZE,
               (int64_t)envelope->erase_days);
    }
}

/* Applies a rescued op's effect, and rolls it back if it clashes with a row that was copied from
 * the damaged database. The op is sent to the hub all the same. */
static void try_effect(struct application *a)
{
    struct db *db = a->store->db;
    db_run(db, "SAVEPOINT effect", "");
    apply_effect(a);
    if (db_status(db) == ERR_DB) {
        db_clear(db);
        db_run(db, "ROLLBACK TO effect", "");
    }
    db_run(db, "RELEASE effect", "");
}

/* Stores a rescued op with its recorded verdict. It is not judged again, because the visitor has
 * been told that verdict, and the content may be gone. If the hub has acknowledged the op, only the
 * rows of its own ticket are rebuilt, and the rest comes from the hub. */
static bool store_op(struct store *store, const struct found_op *found, int64_t n)
{
    int kind = op_kind_parse(found->op.kind);
    struct apply_context context = {.arrived_at = found->arrived_at, .recorded = &found->verdict};
    struct application a = {.store = store,
                            .op = &found->op,
                            .kind = (enum op_kind)(kind < 0 ? 0 : kind),
                            .envelope = found->has_box ? &found->envelope : nullptr,
                            .context = &context,
                            .n = n,
                            .turn = n * TURN_STEP,
                            .judged_at = found->verdict.judged_at,
                            .has_clock = found->op.has_offset,
                            .verdict = found->verdict};
    if (kind < 0 || body_parse(op_row_of(store, a.kind)->members, a.op->body, &a.body) != OK) {
        /* The op's body is unreadable here, because it is encrypted for the hub, or because a newer
         * software version made it before an update was rolled back. The hub may still be able to
         * read it. */
        bool is_kept = found->is_from_spare || vault_is_boxed(a.op->body);
        if (is_kept) {
            insert_op(&a, found);
        }
        return is_kept;
    }
    insert_op(&a, found);
    bool makes_ticket = op_makes_ticket(a.kind) && a.body.ticket[0] != '\0';
    if (makes_ticket) {
        ticket_add(store, a.op, a.kind, n, a.body.ticket);
    }
    if ((makes_ticket || !found->is_acked) && a.verdict.code != VERDICT_REFUSED &&
        a.verdict.code != VERDICT_PARKED) {
        try_effect(&a);
    }
    body_fini(&a.body);
    return true;
}

/* Stores the rescued ops. If the kiosk's identity is lost, it cannot send them, and their tickets
 * are reported as lost. */
static void store_ops(struct rescue *rescue, const char *kiosk)
{
    int64_t last_n = 0;
    for (size_t i = 0; i < rescue->ops_len; i++) {
        const struct found_op *found = &rescue->ops[i];
        if (db_int(rescue->fresh->db, 0, "SELECT 1 FROM op WHERE id = ?1", "b", found->op.id.bytes,
                   sizeof found->op.id.bytes) != 0) {
            continue;
        }
        int64_t n = found->n > last_n ? found->n : last_n + 1;
        if (str_equal(found->op.kiosk, kiosk) && store_op(rescue->fresh, found, n)) {
            rescue->is_renumbered = rescue->is_renumbered || n != found->n;
            rescue->unsent += !found->is_acked;
            last_n = n;
        } else {
            rescue->has_all_old_ops = false;
        }
    }
}

/* ---- identity and tables ---- */

static void insert_pairs(struct store *store, const char *sql, json_t *object)
{
    const char *key = nullptr;
    json_t *value = nullptr;
    json_object_foreach(object, key, value)
    {
        db_run(store->db, sql, "ss", key, json_string_value(value));
    }
}

/* Copies the table meta. The feed's cursor is left out, so that the hub sends everything again. */
static void store_meta(struct rescue *rescue)
{
    static const char insert[] = "INSERT OR IGNORE INTO meta(key, value) VALUES(?1, ?2)";
    insert_pairs(rescue->fresh, insert, rescue->spare->identity);
    if (rescue->old == nullptr) {
        return;
    }
    struct query *query =
        db_query(rescue->old,
                 "SELECT key, value FROM meta WHERE key NOT IN('cursor_run', 'cursor_seq')", "");
    while (query_next(query)) {
        db_run(rescue->fresh->db, insert, "ss", query_text(query, 0), query_text(query, 1));
    }
}

/* Restores the kiosk's identity, and writes its id to `kiosk`. That stays empty if the identity is
 * incomplete, and the kiosk must then enrol again. */
static void store_identity(struct rescue *rescue, const unsigned char key[HASH_SIZE],
                           char kiosk[META_VALUE_MAX])
{
    struct store *store = rescue->fresh;
    char station[META_VALUE_MAX], hub_key[META_VALUE_MAX];
    unsigned char hub_key_bytes[HASH_SIZE];
    store_meta(rescue);
    int64_t number = store_meta_int(store, "number", -1);
    if (number < 0 || !store_meta_get(store, "kiosk", kiosk, KIOSK_ID_SIZE) ||
        !store_meta_get(store, "station", station, sizeof station) ||
        !store_meta_get(store, "hub_key", hub_key, sizeof hub_key) ||
        !hex_decode(hub_key, hub_key_bytes, sizeof hub_key_bytes)) {
        db_run(store->db, "DELETE FROM meta WHERE key <> 'role'", "");
        kiosk[0] = '\0';
        return;
    }
    db_run(store->db,
           "INSERT OR REPLACE INTO kiosk(id, station, number, key, state, enrolled_at, incarnation,"
           " last_seq, chain, last_contact) VALUES(?1, ?2, ?3, ?4, 'active', 0, 0, 0, x'', 0)",
           "ssib", kiosk, station, number, key, (size_t)HASH_SIZE);
}

#define COPY(table, rows)                                                                          \
    "INSERT OR REPLACE INTO main." table " SELECT * FROM old." table " WHERE " rows ";"
#define OF_RESCUED_OPS "op IN (SELECT n FROM main.op)"

/* The tables that are copied from the damaged database first, and let the kiosk serve visitors
 * before it has reached its hub. Each entry is copied completely or not at all. The booking places
 * reserved for this kiosk (its pools) are left out, so it confirms no bookings offline. */
static const char *const copied_first[] = {
    COPY("setting", "1") COPY("content", "1") COPY("picture", "1") COPY("session_off", "op = 0")
        COPY("session", "1") COPY("pool", "owner = 'hub'"),
    COPY("timeline", "1"),
    COPY("kiosk", "1"),
    COPY("member", "1"),
    COPY("stock", "1"),
    COPY("board", "1"),
    COPY("queue_number", "1"),
    COPY("draft", "1"),
    COPY("desk_slip", "1"),
    COPY("desk_order", "1"),
    nullptr};
/* These tables, copied after the ops, say what has become of the kiosk's tickets since their ops
 * were made. */
static const char *const copied_last[] = {
    COPY("booking", OF_RESCUED_OPS),
    COPY("request", OF_RESCUED_OPS),
    COPY("loan", OF_RESCUED_OPS),
    COPY("desk_copy", OF_RESCUED_OPS),
    COPY("ticket_event", "ticket IN (SELECT number FROM main.ticket)"),
    nullptr};

/* Copies tables from the damaged database, but only if it has page checksums. Without them, rows
 * that can be read may still be wrong. */
static enum status copy_tables(struct rescue *rescue, const char *const *scripts)
{
    struct db *db = rescue->fresh->db;
    if (rescue->old == nullptr || !db_has_checksums(rescue->old)) {
        return OK;
    }
    db_run(db, "ATTACH ?1 AS old", "s", rescue->old_path);
    bool is_attached = db_status(db) == OK;
    enum status status = OK;
    for (; is_attached && *scripts != nullptr && status != ERR_FULL; scripts++) {
        db_script(db, "BEGIN");
        db_script(db, *scripts);
        db_script(db, "COMMIT");
        status = db_status(db);
        db_clear(db);
        if (db_in_transaction(db)) {
            db_script(db, "ROLLBACK");
        }
    }
    if (is_attached) {
        db_script(db, "DETACH old");
    }
    db_clear(db);
    catalogue_forget(rescue->fresh);
    return status == ERR_FULL ? status : OK;
}

/* ---- tickets whose ops may be lost ---- */

static void suspect_ticket(struct rescue *rescue, const char *text)
{
    char number[TICKET_SIZE];
    if (number_parse(text, number) && !ticket_is_known(rescue->fresh, number)) {
        json_object_set_new(rescue->tickets, number, json_true());
    }
}

/* Scans a file's raw bytes for ticket numbers, which works even if the file is too damaged to be
 * opened normally. */
static void search_file(struct rescue *rescue, const char *ending)
{
    static const char field[] = "\"ticket\":\"";
    const size_t field_len = sizeof field - 1;
    char path[PATH_MAX], number[TICKET_SIZE] = "";
    SCOPED_ARENA arena = {};
    char *bytes = nullptr;
    size_t len = 0;
    (void)snprintf(path, sizeof path, "%s%s", rescue->old_path, ending);
    if (file_read(&arena, path, FILE_MAX, &bytes, &len) == OK) {
        for (size_t at = 0; at + field_len + TICKET_SIZE <= len; at++) {
            if (bytes[at] == '"' && memcmp(bytes + at, field, field_len) == 0) {
                memcpy(number, bytes + at + field_len, TICKET_SIZE - 1);
                suspect_ticket(rescue, number);
            }
        }
    }
}

/* Lists the tickets whose ops may be lost. The list may include tickets that were sent long ago,
 * and the hub ignores those that it has. */
static void suspect_tickets(struct rescue *rescue, bool is_spare_enough)
{
    if (rescue->old != nullptr) {
        struct query *query = db_query(rescue->old, "SELECT number FROM ticket WHERE op > ?1", "i",
                                       is_spare_enough ? rescue->spare->newest_n : 0);
        while (query_next(query)) {
            suspect_ticket(rescue, query_text(query, 0));
        }
        query_end(query);
    }
    /* The connection is closed first, because search_file closes the same file, which would release
     * the connection's locks. */
    db_close(rescue->old);
    rescue->old = nullptr;
    if (!is_spare_enough) {
        search_file(rescue, "");
        search_file(rescue, "-wal");
        search_file(rescue, SPARE_ENDING);
    }
}

/* ---- the whole rescue ---- */

static enum status store_identity_and_ops(struct rescue *rescue, const unsigned char key[HASH_SIZE],
                                          char kiosk[META_VALUE_MAX])
{
    struct store *store = rescue->fresh;
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    insert_pairs(store, "INSERT OR REPLACE INTO setting(key, value) VALUES(?1, ?2)",
                 rescue->spare->addresses);
    store_identity(rescue, key, kiosk);
    store_ops(rescue, kiosk);
    if (kiosk[0] == '\0') {
        /* Without an identity the kiosk enrols again, which writes its row anew. */
        db_run(store->db, "DELETE FROM kiosk", "");
    }
    return store_commit(store);
}

static enum status finish(struct rescue *rescue, bool has_identity)
{
    const struct env *env = rescue->fresh->env;
    int64_t incarnation = 0;
    bool is_spare_enough = rescue->spare->is_whole && has_identity;
    suspect_tickets(rescue, is_spare_enough);
    enum status status = repair_report_begin(rescue->fresh, rescue->tickets,
                                             !is_spare_enough && !rescue->has_all_old_ops);
    if (status == OK && has_identity) {
        env->random(env->ctx, &incarnation, sizeof incarnation);
        status = outbox_new_life(rescue->fresh, (incarnation & INT64_MAX) | 1);
    }
    if (status == OK) {
        LOG_WARN("rescued %lld unsent changes; the hub is asked about %zu other tickets%s",
                 (long long)rescue->unsent, json_object_size(rescue->tickets),
                 has_identity ? "" : "; the kiosk's enrolment is lost");
    }
    return status;
}

enum status rescue_store(struct store *fresh, const char *old_path,
                         const struct spare_contents *spare, const unsigned char key[HASH_SIZE])
{
    char why[256], kiosk[META_VALUE_MAX] = "";
    struct rescue rescue = {
        .fresh = fresh, .old_path = old_path, .spare = spare, .tickets = json_object()};
    struct db_options options = {.path = old_path, .is_read_only = true, .synchronous = 2};
    if (access(old_path, F_OK) == 0 && db_open(&options, &rescue.old, why, sizeof why) != OK) {
        LOG_WARN("%s", why);
    }
    collect_ops(&rescue);
    enum status status = copy_tables(&rescue, copied_first);
    if (status == OK) {
        status = store_identity_and_ops(&rescue, key, kiosk);
    }
    if (status == OK && !rescue.is_renumbered) {
        status = copy_tables(&rescue, copied_last);
    }
    if (status == OK) {
        status = finish(&rescue, kiosk[0] != '\0');
    }
    db_close(rescue.old);
    json_decref(rescue.tickets);
    free(rescue.ops);
    arena_fini(&rescue.arena);
    return status;
}

#define DRAFT_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(DRAFT_COLUMN_ID, "id")                                                                   \
    NEXT(DRAFT_COLUMN_STATION, "station")                                                          \
    NEXT(DRAFT_COLUMN_MEMBER, "member")                                                            \
    NEXT(DRAFT_COLUMN_AT, "at")                                                                    \
    NEXT(DRAFT_COLUMN_EDITS, "edits")                                                              \
    NEXT(DRAFT_COLUMN_PLAN, "plan")                                                                \
    NEXT(DRAFT_COLUMN_N, "n")
enum { COLUMNS_NUMBERED(DRAFT_COLUMNS) };

/* Copies the editors' drafts row by row. The old database is not attached, because its damage would
 * then count as the store's. */
static enum status copy_drafts(struct store *store, struct db *old)
{
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    db_run(store->db, "DELETE FROM draft", "");
    struct query *query = db_query(old, "SELECT " COLUMNS_SQL(DRAFT_COLUMNS) " FROM draft", "");
    while (query_next(query)) {
        db_run(store->db, "INSERT INTO draft VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7)", "sssissi",
               query_text(query, DRAFT_COLUMN_ID), query_text(query, DRAFT_COLUMN_STATION),
               query_text(query, DRAFT_COLUMN_MEMBER), query_int(query, DRAFT_COLUMN_AT),
               query_text(query, DRAFT_COLUMN_EDITS), query_text(query, DRAFT_COLUMN_PLAN),
               query_int(query, DRAFT_COLUMN_N));
    }
    if (db_status(old) != OK) {
        store_rollback(store);
        return db_status(old);
    }
    return store_commit(store);
}

void rescue_drafts(struct store *store, const char *path)
{
    char why[256];
    struct db *old = nullptr;
    struct db_options options = {.path = path, .is_read_only = true, .synchronous = 2};
    enum status status = db_open(&options, &old, why, sizeof why);
    if (status == OK) {
        status = copy_drafts(store, old);
    }
    if (status != OK) {
        LOG_WARN("cannot take the unpublished edits from %s: %s", path, status_text(status));
    }
    db_close(old);
}
