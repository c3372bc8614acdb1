#include "features/corrections/correction.h"

#include "base/str.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "features/booking/check_in_undo.h"
#include "features/lending/hand_out.h"
#include "features/riders/amenity.h"

constexpr int TARGET_SIZE = 2 * OP_ID_SIZE + 1;

/* The check-in, hand-out or attendance entry that a correction undoes. */
struct entry {
    enum op_kind kind; /* OP_CHECK_IN, OP_HAND_OUT or OP_PRESENT */
    char target[TARGET_SIZE];
    int64_t op; /* 0 if this database does not have the entry; then the rest is empty */
    instant at;
    char station[KIOSK_ID_SIZE], item[CONTENT_ID_SIZE];
    int64_t number, n;
};

static struct entry find_entry(struct store *store, enum op_kind kind, const char *ticket,
                               const struct op_id *id)
{
    struct entry entry = {.kind = kind};
    struct query *query;
    if (kind == OP_CHECK_IN) {
        str_copy(entry.target, sizeof entry.target, ticket);
        query = db_query(store->db, CHECK_IN_SQL " AND b.ticket = ?1", "s", ticket);
    } else {
        hex_encode(id->bytes, sizeof id->bytes, entry.target);
        query = db_query(store->db,
                         kind == OP_HAND_OUT ? HAND_OUT_SQL " AND o.id = ?1"
                                             : PRESENT_SQL " AND o.id = ?1",
                         "b", id->bytes, sizeof id->bytes);
    }
    if (query_next(query)) {
        entry.op = query_int(query, ENTRY_OP);
        entry.at = query_int(query, ENTRY_AT);
        entry.number = query_int(query, ENTRY_NUMBER);
        entry.n = query_int(query, ENTRY_N);
        str_copy(entry.station, sizeof entry.station, query_text(query, ENTRY_STATION));
        str_copy(entry.item, sizeof entry.item, query_text(query, ENTRY_ITEM));
    }
    query_end(query);
    return entry;
}

static struct entry entry_of_correction(struct application *a)
{
    enum op_kind kind = OP_PRESENT;
    if (a->kind == OP_CHECK_IN_UNDO) {
        kind = OP_CHECK_IN;
    } else if (a->kind == OP_HAND_OUT_UNDO) {
        kind = OP_HAND_OUT;
    }
    return find_entry(a->store, kind, a->body.ticket, &a->body.op);
}

/* ---- deciding ---- */

static bool has_right(struct application *a, const struct entry *entry)
{
    struct member member;
    if (entry->kind == OP_CHECK_IN) {
        return right_holds(a, RIGHT_CHECK_IN, entry->target);
    }
    if (a->context->member == nullptr) {
        return true;
    }
    if (!right_signer(a, &member)) {
        return false;
    }
    struct right_matter matter = {.is_of_station = entry->op == 0 || member.station[0] == '\0' ||
                                                   str_equal(member.station, entry->station)};
    return member_may(member.role, entry->kind == OP_HAND_OUT ? RIGHT_THINGS : RIGHT_CHECK_IN,
                      &matter);
}

static enum reason objection_to(struct application *a, const struct entry *entry)
{
    if (!has_right(a, entry)) {
        return REASON_NO_RIGHT;
    }
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (entry->op == 0) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (day_of_instant(a->judged_at) - day_of_instant(entry->at) > CORRECTION_DAYS) {
        return REASON_TOO_LATE;
    }
    return entry->kind == OP_CHECK_IN ? check_in_undo_objection(a) : REASON_NONE;
}

/* Returns whether the hub must postpone undoing a check-in. The check-in itself is still waiting
 * for its booking, which another kiosk has not sent yet. */
static bool must_wait(struct application *a)
{
    return a->kind == OP_CHECK_IN_UNDO && is_hub(a->store) &&
           db_int(a->store->db, 0,
                  "SELECT 1 FROM op WHERE ticket = ?1 AND waits = 1 AND kind = 'check_in'", "s",
                  a->body.ticket) != 0 &&
           !ticket_is_known(a->store, a->body.ticket);
}

static void decide(struct application *a)
{
    if (must_wait(a)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_UNKNOWN_TICKET);
        return;
    }
    struct entry entry = entry_of_correction(a);
    verdict_set_by_hub(a, objection_to(a, &entry));
}

/* ---- undoing ---- */

/* Undoes a check-in, hand-out or attendance entry, and stores its details with the correction.
 * `correction` is the row of the op that undoes it. */
static void undo_entry(struct application *a, int64_t correction, const struct entry *entry)
{
    db_run(a->store->db,
           "UPDATE correction SET made_op = ?2, made_at = ?3, station = ?4, item = ?5,"
           " number = ?6, n = ?7 WHERE op = ?1",
           "iiissii", correction, entry->op, entry->at, entry->station, entry->item, entry->number,
           entry->n);
    if (entry->kind != OP_CHECK_IN && is_hub(a->store)) {
        counted_changes_mark_day(a->store, entry->station, day_of_instant(entry->at));
    }
    if (entry->kind == OP_HAND_OUT) {
        hand_out_take_back(a, entry->op);
    } else if (entry->kind == OP_PRESENT) {
        db_run(a->store->db, "DELETE FROM presence WHERE op = ?1", "i", entry->op);
        board_mark(a->store, &amenity_board, entry->station);
    } else if (is_hub(a->store)) {
        check_in_undo_apply(a, entry->target);
    }
}

static void apply(struct application *a)
{
    struct entry entry = entry_of_correction(a);
    db_run(a->store->db,
           "INSERT INTO correction(op, kind, target, at, by) VALUES(?1, ?2, ?3, ?4, ?5)", "issis",
           a->n, op_kind_word(entry.kind), entry.target, a->judged_at, a->body.by);
    if (entry.op != 0) {
        undo_entry(a, a->n, &entry);
    }
}

/* Undoes a newly applied entry if its correction is already stored. A hub that was restored from a
 * backup can receive the two in that order. */
static void after_apply(struct application *a)
{
    if (a->kind != OP_CHECK_IN && a->kind != OP_HAND_OUT && a->kind != OP_PRESENT) {
        return;
    }
    char target[TARGET_SIZE];
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, target);
    int64_t correction =
        db_int(a->store->db, 0,
               "SELECT op FROM correction WHERE kind = ?1 AND made_at = 0 AND made_op = 0"
               " AND (target = ?2 OR (target = ?3 AND at >= ?4)) ORDER BY op LIMIT 1",
               "sssi", op_kind_word(a->kind), target, a->body.ticket, a->judged_at);
    if (correction == 0) {
        return;
    }
    struct entry entry = find_entry(a->store, a->kind, a->body.ticket, &a->op->id);
    if (entry.op != 0) {
        undo_entry(a, correction, &entry);
    }
}

/* At a kiosk: deletes the local correction row once the hub's verdict on its op has arrived,
 * because the hub now keeps the record. */
static void follow_verdict(struct store *store, int64_t op,
                           [[maybe_unused]] const struct verdict *verdict)
{
    db_run(store->db, "DELETE FROM correction WHERE op = ?1", "i", op);
}

static const struct op_row ops[] = {
    {OP_CHECK_IN_UNDO, BY_STAFF, "ticket by", decide, apply},
    {OP_HAND_OUT_UNDO, BY_STAFF, "op by", decide, apply},
    {OP_PRESENT_UNDO, BY_STAFF, "op by", decide, apply},
    {0},
};
static const struct derived_row derived[] = {
    {"correction", "op, kind, target, at, by, made_op, made_at, station, item, number, n"},
    {0},
};
const struct mechanism mechanism_correction = {.ops = ops,
                                               .derived = derived,
                                               .ledger = &correction_pages,
                                               .follow = follow_verdict,
                                               .attend = after_apply};
