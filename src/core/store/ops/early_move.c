#include "core/store/early_move.h"

#include "core/store/records/request_status.h"

/* An SQL condition on `op o`: the op is on the ticket ?1, and is held back until an earlier state
 * change of that request arrives. */
#define IS_WAITING "o.ticket = ?1 AND o.waits = 2"

bool early_move_is_step(enum op_kind kind)
{
    return request_is_move_of(kind, MOVER_STAFF) || request_is_move_of(kind, MOVER_VISITOR);
}

static bool is_forbidden(struct store *store, const char *ticket, enum op_kind kind)
{
    struct query *query =
        db_query(store->db, "SELECT " REQUEST_STATUS_COLUMNS " FROM request r WHERE ticket = ?1",
                 "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    struct request_status status = request_status_read(store, query, 0);
    query_end(query);
    return (kind == OP_RATE && status.is_rated) ||
           request_state_after(request_state_for(&status, kind), kind) == REQUEST_STATE_COUNT;
}

/* Returns whether a kiosk has already resent, after a restore, a state change of this request that
 * is later than `at`. The op made at `at` must then not change the state any more, although the
 * state may allow it, because a reopened request goes through its states twice. A change that staff
 * entered anew since the restore arrived within a minute of being made, and does not count. */
static bool is_overtaken(struct store *store, const char *ticket, instant at)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM ticket_event e JOIN op o ON o.n = e.turn / ?4"
                  " WHERE e.ticket = ?1 AND e.at > ?2 AND o.arrived_at > e.at + ?3"
                  " AND e.kind IN('take','work','done','refuse','transfer','reopen') LIMIT 1",
                  "siii", ticket, at, (int64_t)MINUTE_S, (int64_t)TURN_STEP) != 0;
}

bool early_move_hold(struct application *a)
{
    if (!is_hub(a->store) || a->context->recorded == nullptr ||
        a->verdict.code != VERDICT_ACCEPTED || !early_move_is_step(a->kind)) {
        return false;
    }
    if (!is_forbidden(a->store, a->body.ticket, a->kind) &&
        !is_overtaken(a->store, a->body.ticket, a->judged_at)) {
        return false;
    }
    staff_add(a, "excess", a->body.ticket, op_kind_word(a->kind));
    if ((a->kind == OP_REOPEN || a->kind == OP_REDO) && a->verdict.is_danger) {
        due_set(a->store, DUE_HELD_DANGER, a->body.ticket, a->context->arrived_at);
    }
    return true;
}

/* Returns whether a held-back op made at `at` is older than the request's last state change, and so
 * must not be applied after it. A confirmation or a rating still applies when staff re-enter a
 * "done" that a restore has lost, and is outdated only by a later reopening. */
static bool is_outdated(struct store *store, const char *ticket, enum op_kind kind, instant at)
{
    if (kind == OP_CONFIRM || kind == OP_RATE) {
        return db_int(store->db, 0,
                      "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = 'reopen'"
                      " AND at > ?2 LIMIT 1",
                      "si", ticket, at) != 0;
    }
    return db_int(store->db, 0,
                  "SELECT at FROM ticket_event WHERE ticket = ?1"
                  " AND kind IN('take','work','done','refuse','transfer','reopen')"
                  " ORDER BY turn DESC LIMIT 1",
                  "s", ticket) > at;
}

static void take_off_list(struct store *store, const char *ticket, enum op_kind kind, int64_t n)
{
    db_run(store->db,
           "DELETE FROM staff_item WHERE kind = 'excess' AND ref = ?1 AND detail = ?2"
           " AND NOT EXISTS (SELECT 1 FROM op o WHERE " IS_WAITING " AND o.kind = ?2"
           " AND o.n <> ?3)",
           "ssi", ticket, op_kind_word(kind), n);
}

int64_t early_move_release(struct store *store, const char *ticket)
{
    if (db_int(store->db, 0, "SELECT 1 FROM staff_item WHERE kind = 'excess' AND ref = ?1 LIMIT 1",
               "s", ticket) == 0) {
        return 0;
    }
    struct query *query = db_query(store->db,
                                   "SELECT o.n, o.kind, o.judged_at FROM op o WHERE " IS_WAITING
                                   " ORDER BY o.judged_at, o.n",
                                   "s", ticket);
    while (query_next(query)) {
        int64_t n = query_int(query, 0);
        int kind = op_kind_parse(query_text(query, 1));
        if (kind >= 0 && !is_forbidden(store, ticket, (enum op_kind)kind) &&
            !is_outdated(store, ticket, (enum op_kind)kind, query_int(query, 2))) {
            query_end(query);
            take_off_list(store, ticket, (enum op_kind)kind, n);
            return n;
        }
    }
    return 0;
}
