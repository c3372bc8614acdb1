#include "core/store/ops/mending.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

struct parked {
    struct op op;
    struct envelope envelope;
    bool has_envelope, was_unreadable;
    char id[2 * OP_ID_SIZE + 1];
    int64_t turn;
    instant arrived_at, judged_at;
};

static bool take_bytes(struct query *row, int column, unsigned char *out, size_t size)
{
    size_t len = 0;
    const void *bytes = query_blob(row, column, &len);
    if (len == size) {
        memcpy(out, bytes, len);
    }
    return len == size;
}

static void read_envelope(struct store *store, int64_t n, struct arena *arena, struct parked *out)
{
    struct envelope *envelope = &out->envelope;
    struct query *row = db_query(
        store->db, "SELECT key_id, box, contact, erase_days FROM envelope WHERE op = ?1", "i", n);
    out->has_envelope = query_next(row);
    if (!out->has_envelope) {
        return;
    }
    (void)str_copy(envelope->key_id, sizeof envelope->key_id, query_text(row, 0));
    const void *box = query_blob(row, 1, &envelope->box_len);
    if (envelope->box_len > 0) {
        envelope->box = memcpy(arena_alloc(arena, envelope->box_len), box, envelope->box_len);
    }
    envelope->has_contact = take_bytes(row, 2, envelope->contact, sizeof envelope->contact);
    envelope->erase_days = (int32_t)query_int(row, 3);
    query_end(row);
}

#define PARKED_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(PARKED_COLUMN_ID, "id")                                                                  \
    NEXT(PARKED_COLUMN_KIOSK, "kiosk")                                                             \
    NEXT(PARKED_COLUMN_INCARNATION, "incarnation")                                                 \
    NEXT(PARKED_COLUMN_SEQ, "seq")                                                                 \
    NEXT(PARKED_COLUMN_KIND, "kind")                                                               \
    NEXT(PARKED_COLUMN_WALL, "wall")                                                               \
    NEXT(PARKED_COLUMN_OFFSET_S, "offset_s")                                                       \
    NEXT(PARKED_COLUMN_REVISION, "revision")                                                       \
    NEXT(PARKED_COLUMN_BODY, "body")                                                               \
    NEXT(PARKED_COLUMN_ENVELOPE_HASH, "envelope_hash")                                             \
    NEXT(PARKED_COLUMN_REASON, "reason")                                                           \
    NEXT(PARKED_COLUMN_TURN, "turn")                                                               \
    NEXT(PARKED_COLUMN_ARRIVED_AT, "arrived_at")                                                   \
    NEXT(PARKED_COLUMN_JUDGED_AT, "judged_at")
enum { COLUMNS_NUMBERED(PARKED_COLUMNS) };

static bool read_parked(struct store *store, int64_t n, struct arena *arena, struct parked *out)
{
    struct op *op = &out->op;
    struct query *row =
        db_query(store->db, "SELECT " COLUMNS_SQL(PARKED_COLUMNS) " FROM op WHERE n = ?1", "i", n);
    if (!query_next(row)) {
        return false;
    }
    (void)take_bytes(row, PARKED_COLUMN_ID, op->id.bytes, sizeof op->id.bytes);
    hex_encode(op->id.bytes, sizeof op->id.bytes, out->id);
    (void)str_copy(op->kiosk, sizeof op->kiosk, query_text(row, PARKED_COLUMN_KIOSK));
    op->incarnation = query_int(row, PARKED_COLUMN_INCARNATION);
    op->seq = query_int(row, PARKED_COLUMN_SEQ);
    (void)str_copy(op->kind, sizeof op->kind, query_text(row, PARKED_COLUMN_KIND));
    op->wall = query_int(row, PARKED_COLUMN_WALL);
    op->has_offset = !query_is_null(row, PARKED_COLUMN_OFFSET_S);
    op->offset_s = query_int(row, PARKED_COLUMN_OFFSET_S);
    op->revision = query_int(row, PARKED_COLUMN_REVISION);
    op->body = arena_strdup(arena, query_text(row, PARKED_COLUMN_BODY));
    op->has_envelope =
        take_bytes(row, PARKED_COLUMN_ENVELOPE_HASH, op->envelope_hash, sizeof op->envelope_hash);
    out->was_unreadable =
        str_equal(query_text(row, PARKED_COLUMN_REASON), reason_word(REASON_UNKNOWN_OP)) ||
        str_equal(query_text(row, PARKED_COLUMN_REASON), reason_word(REASON_BAD_BODY));
    out->turn = query_int(row, PARKED_COLUMN_TURN);
    out->arrived_at = query_int(row, PARKED_COLUMN_ARRIVED_AT);
    out->judged_at = query_int(row, PARKED_COLUMN_JUDGED_AT);
    query_end(row);
    read_envelope(store, n, arena, out);
    return true;
}

/* Fills in the ticket and other details of a parked op's row and envelope, which an older software
 * version stored without understanding the op. */
static void complete_rows(const struct application *a, const struct parked *parked)
{
    struct db *db = a->store->db;
    db_run(db, "UPDATE op SET ticket = nullif(?2, ''), helper = ?3 WHERE n = ?1", "iss", a->n,
           a->body.ticket, a->body.helper);
    if (a->stays_open || a->over_at != 0) {
        db_run(db, "UPDATE envelope SET erase_at = nullif(?2, 0) WHERE op = ?1 AND box IS NOT NULL",
               "ii", a->n,
               a->stays_open ? 0 : a->over_at + parked->envelope.erase_days * (int64_t)DAY_S);
    }
    if (a->verdict.code != VERDICT_PARKED) {
        db_run(db, "DELETE FROM staff_item WHERE kind = 'parked' AND ref = ?1", "s", parked->id);
    }
    feed_mark(a->store, "verdict", parked->id);
}

/* Applies an op that was parked (stored without effect). It gets all the effects of a new op,
 * because this database has never had them. */
static void revive(struct store *store, struct mending *mending, int64_t n,
                   const struct parked *parked, const struct apply_context *context)
{
    struct application a = {.store = store,
                            .op = &parked->op,
                            .envelope = parked->has_envelope ? &parked->envelope : nullptr,
                            .context = context,
                            .n = n,
                            .turn = parked->turn,
                            .body = {.note = ""},
                            .verdict = {.left = -1}};
    store->is_rebuilding = false;
    store->feeds_rebuild = true;
    apply_again(&a);
    complete_rows(&a, parked);
    feed_flush(store);
    store->is_rebuilding = true;
    mending->revived += a.verdict.code != VERDICT_PARKED;
    if (db_status(store->db) == ERR_DB) {
        json_object_set(mending->verdicts, parked->id, json_false());
        mending->has_failed_op = true;
    }
    body_fini(&a.body);
    store_forget_judged(store);
}

/* Applies a parked op (one stored without effect) if this software version understands it, and
 * returns whether it did. An op without an earlier verdict is applied only if it was parked because
 * its kind or body was unreadable. */
static bool revive_if_known(struct store *store, struct mending *mending, int64_t n,
                            const struct parked *parked)
{
    struct verdict recorded;
    struct op_body body;
    char member[CONTENT_ID_SIZE] = "";
    const json_t *earlier = json_object_get(mending->verdicts, parked->id);
    bool is_recorded =
        json_is_string(earlier) && verdict_from_json(json_string_value(earlier), &recorded) == OK;
    int kind = op_kind_parse(parked->op.kind);
    if (kind < 0 || json_is_false(earlier) || !(is_recorded || parked->was_unreadable) ||
        body_parse(op_row_of(store, (enum op_kind)kind)->members, parked->op.body, &body) != OK) {
        return false;
    }
    struct apply_context context = {.arrived_at = parked->arrived_at,
                                    .recorded = is_recorded ? &recorded : nullptr};
    if (is_recorded ||
        str_equal(parked->op.kiosk,
                  "hub")) { /* The op's signature was checked when the op first arrived. */
        bool is_signed = op_is_of_staff(store, (enum op_kind)kind) && body.by[0] != '\0' &&
                         str_copy(member, sizeof member, body.by);
        context.proof = PROOF_GENUINE;
        context.by_staff = is_signed || !op_is_of_kiosks(store, (enum op_kind)kind);
        context.member = is_signed ? member : nullptr;
    } else {
        mending->prove(store, &parked->op, parked->judged_at, &context, member);
    }
    body_fini(&body);
    revive(store, mending, n, parked, &context);
    return true;
}

bool mending_revive(struct store *store, struct mending *mending, int64_t n)
{
    SCOPED_ARENA arena = {};
    struct parked parked = {};
    return read_parked(store, n, &arena, &parked) && revive_if_known(store, mending, n, &parked);
}

void mending_release_waiting(struct store *store)
{
    json_auto_t *tickets = json_array();
    struct query *row = db_query(store->db,
                                 "SELECT DISTINCT ticket FROM op WHERE waits = 1"
                                 " AND ticket IN (SELECT number FROM ticket) ORDER BY ticket",
                                 "");
    while (query_next(row)) {
        json_array_append_new(tickets, json_string(query_text(row, 0)));
    }
    store->is_nobody_waiting = false;
    for (size_t i = 0; i < json_array_size(tickets); i++) {
        apply_waiting(store, json_string_value(json_array_get(tickets, i)),
                      db_int(store->db, 0, "SELECT max(turn) FROM op", ""),
                      store->env->wall(store->env->ctx));
    }
}
