/* 签到: who is there, by the op that says so. Whose card it was stands in the op's envelope as a
 * contact key of its own (core/crypto/card.h) and is erased after a day like any other; that
 * somebody was there stays. */
#include <string.h>

#include "base/str.h"
#include "core/store/database/spare.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "features/riders/rules.h"

enum { WHAT_SIZE = 24 };

static int64_t stay_of(struct application *a)
{
    const struct chain_head *head = head_find(a->store, a->op->kiosk);
    const struct station *station =
        head ? catalogue_find_station(store_catalogue_locked(a->store), head->station) : NULL;
    int64_t hours = station && station->check_in.hours > 0 ? station->check_in.hours : STAY_HOURS;
    return hours * HOUR_S;
}

/* The check-in of the same card at the same station that is nearest in time. */
static void gather(struct application *a, struct presence_facts *facts)
{
    *facts = (struct presence_facts){.stay_s = stay_of(a)};
    if (a->envelope == NULL || !a->envelope->has_contact) {
        return;
    }
    struct query *query = db_query(a->store->db,
                                   "SELECT p.at FROM envelope e JOIN presence p ON p.op = e.op"
                                   " JOIN kiosk k ON k.id = p.kiosk WHERE e.contact = ?1"
                                   " AND k.station = (SELECT station FROM kiosk WHERE id = ?2)"
                                   " ORDER BY abs(p.at - ?3), p.op LIMIT 1",
                                   "bsi", a->envelope->contact, sizeof a->envelope->contact,
                                   a->op->kiosk, a->judged_at);
    if (query_next(query)) {
        facts->was_there = true;
        facts->last_at = query_int(query, 0);
        query_end(query);
    }
}

static void presence_op_judge(struct application *a)
{
    char what[WHAT_SIZE];
    struct presence_facts facts;
    if (!take_text(a->body.json, "what", what, sizeof what) || what[0] == '\0') {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    gather(a, &facts);
    a->verdict = presence_judge(&facts, a->judged_at);
    /* They may have been at another terminal of the station. */
    if (!is_hub(a->store) && a->verdict.code == VERDICT_ACCEPTED) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}

static void presence_effect(struct application *a)
{
    char what[WHAT_SIZE] = "";
    (void)take_text(a->body.json, "what", what, sizeof what);
    db_run(a->store->db,
           "INSERT INTO presence(op, kind, grid, kiosk, at) VALUES(?1, ?2, ?3, ?4, ?5)", "isssi",
           a->n, what, a->body.grid, a->op->kiosk, a->judged_at);
}

/* Terminal: the hub has counted it, or not; here nobody asks any more. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code != VERDICT_PROVISIONAL) {
        db_run(store->db, "DELETE FROM presence WHERE op = ?1", "i", op);
    }
}

/* Terminal without a network: after a day it does not know either who was there. What it can no
 * longer compare counts. */
static void forget_who(struct store *store, const struct op *op, enum op_kind kind,
                       const struct verdict *verdict)
{
    struct verdict counted = {.code = VERDICT_ACCEPTED, .left = -1};
    (void)kind;
    (void)verdict;
    for (;;) {
        struct query *query =
            db_query(store->db,
                     "SELECT p.op, p.at FROM presence p JOIN op o ON o.n = p.op"
                     " JOIN envelope e ON e.op = p.op WHERE o.acked = 0 AND e.contact IS NOT NULL"
                     " AND o.wall <= ?1 LIMIT 1",
                     "i", op->wall - PRESENCE_DAYS * (int64_t)DAY_S);
        if (is_hub(store) || !query_next(query)) {
            query_end(query);
            return;
        }
        int64_t n = query_int(query, 0);
        counted.judged_at = query_int(query, 1);
        query_end(query);
        struct buf data = {0};
        verdict_to_json(&counted, &data);
        db_run(store->db,
               "UPDATE op SET code = 'accepted', reason = 'none', data = ?2 WHERE n = ?1", "is", n,
               data.data);
        db_run(store->db, "UPDATE envelope SET contact = NULL WHERE op = ?1", "i", n);
        spare_note_erasure(store);
        erasure_plan_to_empty_log(store);
        buf_fini(&data);
    }
}

static const struct op_row ops[] = {
    {OP_PRESENT, BY_KIOSK, "what", presence_op_judge, presence_effect},
    {0},
};
static const struct derived_row derived[] = {{"presence", "op, kind, grid, kiosk, at"}, {0}};
const struct mechanism mechanism_presence = {
    .ops = ops, .derived = derived, .follow = follow_verdict, .made = forget_who};
