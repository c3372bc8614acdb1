/* Decides how long the hub keeps typed texts. The table typed_text says to which record each
 * belongs. Like the envelopes, that table is not derived again by a rebuild. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define META_KINDS "typed_kinds"

/* ---- erasing ---- */

/* Erases the notes of the ticket events that this op made, and resends their tickets to the kiosks.
 * A ticket that has left the feed is not resent, because it is so old that no kiosk has it. */
static void forget_events(struct store *store, int64_t op)
{
    struct query *query =
        db_query(store->db,
                 "SELECT v.ticket FROM op o JOIN ticket_event v ON v.turn = o.turn"
                 " JOIN feed f ON f.tbl = 'ticket' AND f.key = v.ticket"
                 " WHERE o.n = ?1 ORDER BY v.ticket",
                 "i", op);
    while (query_next(query)) {
        feed_mark_ticket(store, query_text(query, 0));
    }
    db_run(store->db,
           "UPDATE ticket_event SET note = ?2"
           " WHERE turn = (SELECT turn FROM op WHERE n = ?1) AND note <> ''",
           "is", op, TYPED_ERASED_MARK);
}

static void forget(struct store *store, int64_t op)
{
    struct query *query = db_query(store->db,
                                   "SELECT o.kind, o.body FROM typed_text t JOIN op o ON o.n = t.op"
                                   " WHERE t.op = ?1 AND t.has_text = 1 AND t.is_erased = 1",
                                   "i", op);
    if (!query_next(query)) {
        return;
    }
    const struct typed_row *row = typed_find_row(store, op_kind_parse(query_text(query, 0)));
    json_auto_t *body = json_loads(query_text(query, 1), 0, nullptr);
    query_end(query);
    forget_events(store, op);
    if (row != nullptr && row->forget != nullptr) {
        row->forget(store, op, body);
    }
}

static void erase_envelope(struct store *store, int64_t op)
{
    struct op_id id = {};
    size_t len = 0;
    struct query *query = db_query(store->db,
                                   "SELECT o.id FROM op o JOIN envelope e ON e.op = o.n"
                                   " WHERE o.n = ?1 AND e.box IS NOT NULL",
                                   "i", op);
    if (!query_next(query)) {
        return;
    }
    const void *bytes = query_blob(query, 0, &len);
    memcpy(id.bytes, bytes, len < sizeof id.bytes ? len : sizeof id.bytes);
    query_end(query);
    erasure_reach_copies(store, &id);
    db_run(store->db,
           "UPDATE envelope SET box = NULL, contact = NULL, erase_at = NULL WHERE op = ?1", "i",
           op);
}

/* Erases the typed texts of the op in row `op`, and those that belong to the record which it made.
 * Only ops that were stored before the row `before` count as part of that record. */
static void erase_before(struct store *store, int64_t op, int64_t before)
{
    db_run(store->db,
           "UPDATE typed_text SET is_erased = 1, look_at = NULL WHERE op = ?1 AND is_erased = 0",
           "i", op);
    if (db_changes(store->db) > 0) {
        forget(store, op);
        search_block_drop_texts(store, op);
        erasure_plan_to_empty_log(store);
    }
    for (int64_t part = 0; (part = db_int(store->db, 0,
                                          "SELECT min(op) FROM typed_text WHERE record = ?1"
                                          " AND is_erased = 0 AND op > ?2 AND op < ?3",
                                          "iii", op, part, before)) != 0;) {
        erase_envelope(store, part);
        erase_before(store, part, before);
    }
}

void typed_erase(struct store *store, int64_t op)
{
    if (op != 0) {
        erase_before(store, op, INT64_MAX);
    }
}

void typed_replay(struct application *a)
{
    if (typed_find_row(a->store, (int)a->kind) != nullptr) {
        forget(a->store, a->n);
    }
}

bool typed_is_kept(struct store *store, int64_t op)
{
    return op != 0 &&
           db_int(store->db, 0, "SELECT 1 FROM typed_text WHERE op = ?1 OR record = ?1 LIMIT 1",
                  "i", op) != 0;
}

/* ---- texts whose record has no envelope ---- */

static instant find_end(struct store *store, const struct typed_row *row, int64_t record,
                        instant written_at)
{
    return row != nullptr && row->kept_until != nullptr && record != 0
               ? row->kept_until(store, record, written_at)
               : written_at + TYPED_KEPT_DAYS * (instant)DAY_S;
}

/* A text's erasure time is computed afresh each time its `look_at` is reached, so a feature need
 * not report that a record was closed or reopened. The text of an open record is checked daily. */
int64_t typed_find_due(struct store *store, instant now, instant *at)
{
    while (db_status(store->db) == OK) {
        struct query *query = db_query(
            store->db,
            "SELECT t.op, t.record, o.kind, o.judged_at FROM typed_text t"
            " JOIN op o ON o.n = t.op WHERE t.look_at <= ?1 ORDER BY t.look_at, t.op LIMIT 1",
            "i", now);
        if (!query_next(query)) {
            break;
        }
        int64_t op = query_int(query, 0), record = query_int(query, 1);
        const struct typed_row *row = typed_find_row(store, op_kind_parse(query_text(query, 2)));
        instant written_at = query_int(query, 3);
        query_end(query);
        *at = find_end(store, row, record, written_at);
        if (*at != 0 && *at <= now) {
            return op;
        }
        db_run(store->db, "UPDATE typed_text SET look_at = ?2 WHERE op = ?1", "ii", op,
               *at != 0 ? *at : now + DAY_S);
    }
    return 0;
}

/* ---- registering an op's texts ---- */

static bool has_text(const struct typed_row *row, const json_t *body)
{
    char name[TYPED_STORED_SIZE];
    if (row->is_public) {
        /* A public text counts only if it is in the op's envelope. One that is stored in the op's
         * body cannot be erased. */
        return typed_is_all_of_envelope(body);
    }
    for (const char *members = row->members; typed_next_member(&members, name);) {
        if (typed_is_text(row, row_text(body, name))) {
            return true;
        }
    }
    return false;
}

static bool has_box(struct store *store, int64_t op)
{
    return db_int(store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1 AND box IS NOT NULL", "i",
                  op) != 0;
}

/* Registers the op's typed texts in the table typed_text. If the record that they belong to has no
 * envelope now, returns the row number of the op that made that record. Otherwise returns 0. */
static int64_t enter(struct application *a, const struct typed_row *row)
{
    struct db *db = a->store->db;
    bool is_typed = has_text(row, a->body.json);
    if (!is_typed && !has_box(a->store, a->n)) {
        return 0;
    }
    int64_t record =
        row->record != nullptr
            ? row->record(a)
            : db_int(db, 0, "SELECT min(op) FROM ticket WHERE number = ?1", "s", a->body.ticket);
    /* The texts are erased together with their record's envelope, unless that is this op's own and
     * holds only texts. Such an envelope has no erasure time of its own. */
    bool is_only_texts = typed_is_all_of_envelope(a->body.json);
    bool follows = (record != a->n || !is_only_texts) && has_box(a->store, record);
    instant look_at = 0;
    if (is_typed && !follows) {
        instant end = find_end(a->store, row, record, a->judged_at);
        look_at = end != 0 ? end : a->judged_at + DAY_S;
    }
    db_run(db,
           "INSERT INTO typed_text(op, record, has_text, is_erased, look_at)"
           " VALUES(?1, ?2, ?3, 0, nullif(?4, 0)) ON CONFLICT(op) DO UPDATE"
           " SET record = excluded.record, look_at = excluded.look_at"
           " WHERE typed_text.is_erased = 0",
           "iiii", a->n, record, (int64_t)is_typed, look_at);
    search_block_drop_texts(a->store, a->n);
    if (is_only_texts) {
        db_run(db, "UPDATE envelope SET erase_at = NULL WHERE op = ?1", "i", a->n);
    }
    return follows ? 0 : record;
}

/* Returns whether the record that this op's text belongs to was erased after the text was written.
 * That can happen if a kiosk delivers the op late, or if the op was parked (stored without effect)
 * for a while. The check reads the whole op log, but only for such a late text. */
static bool was_erased_since(struct application *a, int64_t record)
{
    return (!str_equal(a->op->kiosk, "hub") || a->store->feeds_rebuild) &&
           db_int(a->store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1 AND box IS NULL", "i",
                  record) != 0 &&
           db_int(a->store->db, 0,
                  "SELECT 1 FROM op WHERE kind = 'erase' AND judged_at >= ?2"
                  " AND instr(body, (SELECT lower(hex(id)) FROM op WHERE n = ?1)) > 0 LIMIT 1",
                  "ii", record, a->judged_at) != 0;
}

void typed_keep(struct application *a)
{
    bool is_read = is_hub(a->store) && a->body.json != nullptr;
    const struct typed_row *row = is_read ? typed_find_row(a->store, (int)a->kind) : nullptr;
    if (row == nullptr) {
        return;
    }
    int64_t bare = enter(a, row);
    if (bare != 0 && was_erased_since(a, bare)) {
        erase_envelope(a->store, a->n);
        typed_erase(a->store, a->n);
    } else {
        /* The text may have been erased while its op was being held back, before the op took
         * effect. */
        forget(a->store, a->n);
    }
}

/* ---- ops stored before their kind had typed texts ---- */

/* Writes one letter for each kind of op: 'y' if it has a struct typed_row, and otherwise 'n'. */
static void describe_kinds(const struct store *store, char out[OP_KIND_COUNT + 1])
{
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        out[kind] = typed_find_row(store, kind) != nullptr ? 'y' : 'n';
    }
    out[OP_KIND_COUNT] = '\0';
}

#define OLD_OP_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(OLD_OP_COLUMN_N, "n")                                                                    \
    NEXT(OLD_OP_COLUMN_KIND, "kind")                                                               \
    NEXT(OLD_OP_COLUMN_ID, "id")                                                                   \
    NEXT(OLD_OP_COLUMN_KIOSK, "kiosk")                                                             \
    NEXT(OLD_OP_COLUMN_BODY, "body")                                                               \
    NEXT(OLD_OP_COLUMN_JUDGED_AT, "judged_at")                                                     \
    NEXT(OLD_OP_COLUMN_ENVELOPE_HASH, "envelope_hash")
enum { COLUMNS_NUMBERED(OLD_OP_COLUMNS) };

static void enter_old(struct store *store, struct query *query, struct arena *arena)
{
    struct op op = {.has_envelope = !query_is_null(query, OLD_OP_COLUMN_ENVELOPE_HASH)};
    struct apply_context context = {.arrived_at = query_int(query, OLD_OP_COLUMN_JUDGED_AT)};
    struct application a = {.store = store, .op = &op, .context = &context};
    int kind = op_kind_parse(query_text(query, OLD_OP_COLUMN_KIND));
    const struct typed_row *row = typed_find_row(store, kind);
    if (row == nullptr && kind != OP_ERASE) {
        return;
    }
    size_t len = 0;
    const void *id = query_blob(query, OLD_OP_COLUMN_ID, &len);
    memcpy(op.id.bytes, id, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    str_copy(op.kiosk, sizeof op.kiosk, query_text(query, OLD_OP_COLUMN_KIOSK));
    op.body = arena_strdup(arena, query_text(query, OLD_OP_COLUMN_BODY));
    a.kind = (enum op_kind)kind;
    a.n = query_int(query, OLD_OP_COLUMN_N);
    a.judged_at = context.arrived_at;
    if (body_parse("", op.body, &a.body) != OK) {
        return;
    }
    if (row == nullptr) {
        int64_t erased = db_int(store->db, 0, "SELECT n FROM op WHERE id = ?1", "b",
                                a.body.op.bytes, sizeof a.body.op.bytes);
        if (erased != 0 && !has_box(store, erased)) {
            erase_before(store, erased, a.n);
        }
    } else if (db_int(store->db, 0, "SELECT 1 FROM typed_text WHERE op = ?1", "i", a.n) == 0) {
        (void)enter(&a, row);
    }
    body_fini(&a.body);
}

enum status typed_begin(struct store *store)
{
    static_assert((int)OP_KIND_COUNT < (int)META_VALUE_MAX, "a letter for each kind fits");
    char kinds[OP_KIND_COUNT + 1], known[META_VALUE_MAX];
    describe_kinds(store, kinds);
    if (store_meta_get(store, META_KINDS, known, sizeof known) && str_equal(known, kinds)) {
        return OK;
    }
    enum status status = store_begin(store);
    if (status != OK) {
        return status;
    }
    SCOPED_ARENA arena = {};
    struct query *query =
        db_scan(store->db, "SELECT " COLUMNS_SQL(OLD_OP_COLUMNS) " FROM op ORDER BY n", "");
    while (query_next(query)) {
        enter_old(store, query, &arena);
        arena_reset(&arena);
    }
    query_end(query);
    return batch_end(store, true, store_meta_set(store, META_KINDS, kinds));
}
