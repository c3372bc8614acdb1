#include "features/lending/desk_loan.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "features/lending/away.h"
#include "features/lending/due.h"
#include "features/lending/loan_item.h"
#include "features/lending/loan_list.h"
#include "lib/db/columns.h"

/* ---- lending and taking back ---- */

/* Returns whether the op was made on the staff's PC. On a kiosk that is its own hub, such ops carry
 * the kiosk's id instead of "hub". */
static bool is_made_at_pc(const struct store *store, const char *kiosk, const char *station,
                          const char *helper)
{
    return is_hub(store) && station[0] != '\0' && helper[0] != '\0' &&
           (str_equal(kiosk, "hub") || store->role != STORE_HUB);
}

bool desk_loan_is_its(const struct application *a)
{
    return is_made_at_pc(a->store, a->op->kiosk, a->body.station, a->body.helper);
}

bool desk_loan_may_help(struct application *a, const char *station)
{
    struct member member;
    return a->context->by_staff ||
           (member_find(a->store, a->body.helper, &member) && member.is_active &&
            member_may(member.role, RIGHT_THINGS,
                       &(struct right_matter){.is_of_station =
                                                  catalogue_is_for(member.station, station)}));
}

static enum reason object_to_loan(struct application *a, const struct thing_said *said)
{
    instant until = row_int(a->body.json, "until");
    bool is_in_reach =
        until > a->judged_at && until <= a->judged_at + DESK_LOAN_DAYS_MOST * (instant)DAY_S;
    bool is_lent_here = catalogue_find_group(store_catalogue_locked(a->store), said->station,
                                             said->group) != nullptr;
    struct loan_item item = {.is_out = false};
    if (said->thing[0] != '\0') {
        item = loan_item_read(a->store, said->group, said->thing);
    }
    return !is_lent_here || item.is_out || item.is_broken || (until != 0 && !is_in_reach)
               ? REASON_NOT_ALLOWED_NOW
               : REASON_NONE;
}

static bool may_return(struct application *a, const struct thing_said *said)
{
    struct loan_row loan;
    if (a->body.ticket[0] != '\0') {
        return loan_list_find(a->store, a->body.ticket, &loan) && loan.returned_at == 0 &&
               str_equal(loan.group, said->group) && str_equal(loan.code, said->thing) &&
               said->n == 1 && !(loan.is_lost && said->act == THING_LOST);
    }
    if (said->thing[0] == '\0') {
        return false;
    }
    struct loan_item item = loan_item_read(a->store, said->group, said->thing);
    SCOPED_ARENA arena = {};
    bool arrives =
        said->act != THING_LOST &&
        !catalogue_is_for(away_find(a->store, said->thing, &arena).lies_at, said->station);
    return !item.is_out && (arrives || said->act == (item.is_broken ? THING_BACK : THING_BROKEN));
}

enum reason desk_loan_object(struct application *a, const struct thing_said *said)
{
    if (!desk_loan_may_help(a, said->station)) {
        return REASON_NO_RIGHT;
    }
    if (a->kind == OP_LEND) {
        return object_to_loan(a, said);
    }
    return may_return(a, said) ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

/* ---- extending ---- */

static void decide_extension(struct application *a)
{
    struct loan_row loan;
    if (!loan_list_find(a->store, a->body.ticket, &loan)) {
        verdict_set_by_hub(a, is_hub(a->store) ? REASON_UNKNOWN_TICKET : REASON_NONE);
        return;
    }
    const struct lendable *lendable =
        catalogue_find_group(store_catalogue_locked(a->store), loan.station, loan.group);
    instant from = row_int(a->body.json, "from");
    bool is_open = loan.returned_at == 0 && !loan.is_lost && loan.code[0] != '\0';
    if (!thing_may_handle(a, loan.station)) {
        verdict_set_by_hub(a, REASON_NO_RIGHT);
    } else if (lendable == nullptr || !is_open || (from != 0 && from != loan.due_at)) {
        verdict_set_by_hub(a, REASON_NOT_ALLOWED_NOW);
    } else {
        verdict_set_by_hub(a, REASON_NONE);
        a->verdict.until = loan.due_at;
        a->verdict.due_at =
            loan_find_due(store_catalogue_locked(a->store), loan.station, &lendable->term,
                          loan.due_at > a->judged_at ? loan.due_at : a->judged_at);
    }
}

static void mark_loan(struct store *store, const char *ticket)
{
    struct loan_row loan;
    if (loan_list_find(store, ticket, &loan)) {
        feed_mark_ticket(store, ticket);
        stock_mark(store, loan.station, loan.group);
    }
}

static void set_due(struct store *store, const char *ticket, instant due_at)
{
    db_run(store->db, "UPDATE loan SET due_at = ?2 WHERE ticket = ?1", "si", ticket, due_at);
    mark_loan(store, ticket);
}

static void apply_extension(struct application *a)
{
    if (is_hub(a->store) && a->verdict.due_at != 0) {
        set_due(a->store, a->body.ticket, a->verdict.due_at);
    }
}

/* ---- what was done ---- */

static void read_ticket_act(struct store *store, struct desk_act *act)
{
    struct loan_row loan;
    act->is_undone = !loan_list_find(store, act->ticket, &loan);
    if (act->is_undone) {
        return;
    }
    (void)str_copy(act->said.station, sizeof act->said.station, loan.station);
    (void)str_copy(act->said.group, sizeof act->said.group, loan.group);
    (void)str_copy(act->said.thing, sizeof act->said.thing, loan.code);
    if (act->kind == OP_LOAN_EXTEND) {
        act->is_undone = loan.due_at < act->verdict.due_at;
        act->may_undo = loan.due_at == act->verdict.due_at && loan.returned_at == 0;
    }
}

/* Returns whether nothing has happened to the item since this op. For an item with a label code,
 * ops at all stations count. Loans of unlabelled items differ only by their order, so any later
 * loan or return of that kind of item counts. */
static bool is_latest(struct store *store, const struct desk_act *act)
{
    const struct thing_said *said = &act->said;
    struct loan_row loan;
    if (said->thing[0] != '\0') {
        return db_int(store->db, 0,
                      "SELECT 1 FROM thing_act WHERE thing = ?1 AND thing <> ''"
                      " AND (op > ?2 OR at > ?3) LIMIT 1",
                      "sii", said->thing, act->op, act->verdict.judged_at) == 0;
    }
    return loan_list_find(store, act->ticket, &loan) &&
           (act->kind != OP_LEND || (loan.returned_at == 0 && !loan.is_lost)) &&
           db_int(store->db, 0, "SELECT 1 FROM thing_act WHERE op > ?2 AND grp = ?1 LIMIT 1", "si",
                  said->group, act->op) == 0;
}

static void read_stock_act(struct store *store, bool is_of_pc, struct desk_act *act)
{
    struct query *query =
        db_query(store->db, "SELECT act, station FROM thing_act WHERE op = ?1 AND act <> 'moved'",
                 "i", act->op);
    act->is_undone = !query_next(query);
    if (!act->is_undone) {
        act->said.act = (enum thing_act)thing_act_parse(query_text(query, 0));
        (void)str_copy(act->said.station, sizeof act->said.station, query_text(query, 1));
    }
    query_end(query);
    act->may_undo = is_of_pc && !act->is_undone && is_latest(store, act);
}

#define ACT_COLUMNS(FIRST, NEXT)                                                                   \
    FIRST(ACT_COLUMN_OP, "n")                                                                      \
    NEXT(ACT_COLUMN_KIND, "kind")                                                                  \
    NEXT(ACT_COLUMN_KIOSK, "kiosk")                                                                \
    NEXT(ACT_COLUMN_BODY, "body")                                                                  \
    NEXT(ACT_COLUMN_VERDICT, "data")
enum { COLUMNS_NUMBERED(ACT_COLUMNS) };
#define SELECT_ACT "SELECT " COLUMNS_SQL(ACT_COLUMNS)

bool desk_loan_read_act(struct store *store, const struct op_id *id, instant now,
                        struct desk_act *out)
{
    *out = (struct desk_act){.op = 0};
    struct query *query = db_query(
        store->db,
        SELECT_ACT
        " FROM op WHERE id = ?1 AND code = 'accepted' AND"
        " kind IN('lend', 'return', 'count', 'move', 'forgive', 'loan_extend', 'loan_undo')",
        "b", id->bytes, sizeof id->bytes);
    if (!query_next(query) ||
        verdict_from_json(query_text(query, ACT_COLUMN_VERDICT), &out->verdict) != OK) {
        query_end(query);
        return false;
    }
    json_auto_t *body = json_loads(query_text(query, ACT_COLUMN_BODY), 0, nullptr);
    out->op = query_int(query, ACT_COLUMN_OP);
    out->kind = (enum op_kind)op_kind_parse(query_text(query, ACT_COLUMN_KIND));
    bool is_of_pc = is_made_at_pc(store, query_text(query, ACT_COLUMN_KIOSK),
                                  row_text(body, "station"), row_text(body, "helper"));
    query_end(query);
    (void)str_copy(out->ticket, sizeof out->ticket, row_text(body, "ticket"));
    (void)str_copy(out->said.station, sizeof out->said.station,
                   row_text(body, out->kind == OP_MOVE ? "to" : "station"));
    (void)str_copy(out->said.group, sizeof out->said.group, row_text(body, "group"));
    (void)str_copy(out->said.thing, sizeof out->said.thing, row_text(body, "thing"));
    out->said.n = (int32_t)row_int(body, "n");
    if (out->kind == OP_LOAN_EXTEND || out->kind == OP_FORGIVE) {
        read_ticket_act(store, out);
    } else if (out->kind == OP_LEND || out->kind == OP_RETURN) {
        read_stock_act(store, is_of_pc, out);
    }
    out->may_undo = out->may_undo && now - out->verdict.judged_at <= DESK_UNDO_S;
    return true;
}

/* ---- undoing ---- */

static enum reason object_to_undo(struct application *a)
{
    struct desk_act act;
    bool is_known = desk_loan_read_act(a->store, &a->body.op, a->judged_at, &act);
    if (!is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!is_known) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (!thing_may_handle(a, act.said.station)) {
        return REASON_NO_RIGHT;
    }
    return act.may_undo ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

static void decide_undo(struct application *a)
{
    verdict_set_by_hub(a, object_to_undo(a));
}

static void forget_loan(struct application *a, const struct desk_act *act)
{
    feed_mark_ticket(a->store, act->ticket);
    db_run(a->store->db, "DELETE FROM loan WHERE op = ?1", "i", act->op);
    db_run(a->store->db, "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL",
           "ii", act->op, a->judged_at);
    counted_changes_mark_day(a->store, act->said.station, day_of_instant(act->verdict.judged_at));
}

/* Reopens a loan whose end was undone. The borrower's data is then needed again, for as long as the
 * loan is open. */
static void reopen_loan(struct application *a, const struct desk_act *act)
{
    struct loan_row loan;
    if (!loan_list_find(a->store, act->ticket, &loan)) {
        return;
    }
    if (loan.code[0] != '\0') {
        loan_settle(a, loan.op);
    } else if (act->said.act == THING_LOST) {
        db_run(a->store->db, "UPDATE loan SET is_lost = 0 WHERE op = ?1", "i", loan.op);
    } else {
        db_run(a->store->db, "UPDATE loan SET returned_at = NULL WHERE op = ?1", "i", loan.op);
    }
    db_run(a->store->db,
           "UPDATE envelope SET erase_at = NULL WHERE op = ?1 AND box IS NOT NULL AND EXISTS"
           " (SELECT 1 FROM loan l WHERE l.op = ?1 AND l.returned_at IS NULL AND l.is_lost = 0)",
           "i", loan.op);
    mark_loan(a->store, act->ticket);
}

/* Marks the stock of the station where the item is now as changed, because the item may count as
 * broken there again. */
static void mark_place(struct store *store, const struct thing_said *said)
{
    SCOPED_ARENA arena = {};
    const char *lies_at = away_find(store, said->thing, &arena).lies_at;
    if (lies_at[0] != '\0') {
        stock_mark(store, lies_at, said->group);
    }
}

static void apply_undo(struct application *a)
{
    struct desk_act act;
    if (!is_hub(a->store) || !desk_loan_read_act(a->store, &a->body.op, a->judged_at, &act) ||
        act.is_undone) {
        return;
    }
    if (act.kind == OP_LOAN_EXTEND) {
        set_due(a->store, act.ticket, act.verdict.until);
    } else if (act.kind == OP_LEND || act.kind == OP_RETURN) {
        stock_change_again(a, act.op, 0);
        db_run(a->store->db, "DELETE FROM thing_act WHERE op = ?1", "i", act.op);
        mark_place(a->store, &act.said);
        (act.kind == OP_LEND ? forget_loan : reopen_loan)(a, &act);
    }
}

static const struct op_row ops[] = {
    {OP_LOAN_EXTEND, BY_STAFF, "ticket by", decide_extension, apply_extension},
    {OP_LOAN_UNDO, BY_STAFF, "op by", decide_undo, apply_undo},
    {0},
};
const struct mechanism mechanism_desk_loan = {.ops = ops};
