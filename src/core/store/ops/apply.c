#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/rules_version.h"
#include "core/store/database/colleagues.h"
#include "core/store/early_move.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/envelopes/stored_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/ops/mending.h"
#include "core/store/vault_private.h"

#define LOG_MODULE "apply"
#include "base/log.h"

void verdict_set(struct application *application, enum verdict_code code, enum reason reason)
{
    application->verdict.code = code;
    application->verdict.reason = reason;
}

void verdict_set_by_hub(struct application *a, enum reason reason)
{
    if (reason != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, reason);
    } else if (is_hub(a->store)) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    }
}

void staff_tell(struct store *store, instant at, const char *kind, const char *ref,
                const char *detail)
{
    db_run(store->db,
           "INSERT INTO staff_item(at, kind, ref, detail, n)"
           " VALUES(?1, ?2, ?3, ?4,"
           " (SELECT coalesce(max(n), 0) + 1 FROM staff_item))"
           " ON CONFLICT DO NOTHING",
           "isss", at, kind, ref, detail);
}

void staff_add(struct application *a, const char *kind, const char *ref, const char *detail)
{
    if (!a->store->is_rebuilding && is_hub(a->store)) {
        staff_tell(a->store, a->context->arrived_at, kind, ref, detail);
    }
}

bool station_of_op(struct application *a, char out[KIOSK_ID_SIZE])
{
    /* A request that staff file at the hub names a kiosk of its station. */
    bool is_named = a->kind == OP_FILE && str_equal(a->op->kiosk, "hub");
    const struct chain_head *head = head_find(a->store, is_named ? a->body.kiosk : a->op->kiosk);
    return head != NULL && str_copy(out, KIOSK_ID_SIZE, head->station) && out[0] != '\0';
}

bool move_settle_proof(struct application *a, bool is_known)
{
    enum token_proof proof = a->context->proof;
    if (proof == PROOF_FORGED) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
        return true;
    }
    if (is_known) {
        return false;
    }
    if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (ticket_is_known(a->store, a->body.ticket)) {
        /* It came, and was refused or is for something else: there is nothing to wait for. */
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    } else if (proof == PROOF_GENUINE) {
        /* The ticket's own op is still on its way from another kiosk. */
        verdict_set(a, VERDICT_PROVISIONAL, REASON_UNKNOWN_TICKET);
    } else {
        verdict_set(a, VERDICT_REFUSED, REASON_UNKNOWN_TICKET);
    }
    return true;
}

/* ---- judged time: the kiosk's wall clock and its last measured offset to the hub, held between
 * the last contact with this kiosk and the op's arrival ---- */

instant store_judged_at(struct store *store, const struct op *op, instant arrived_at)
{
    if (!op->has_offset) {
        return arrived_at; /* nobody can tell when it was */
    }
    instant at = op->wall + op->offset_s;
    if (is_hub(store)) {
        const struct chain_head *head = head_find(store, op->kiosk);
        instant earliest = head != NULL ? head->last_contact : arrived_at;
        at = at < earliest ? earliest : at;
        at = at > arrived_at ? arrived_at : at;
    }
    return at;
}

/* Without an offset a hub takes the arrival, a kiosk promises nothing. */
static void judge_time(struct application *a)
{
    a->judged_at = store_judged_at(a->store, a->op, a->context->arrived_at);
    a->has_clock = a->op->has_offset || is_hub(a->store);
}

/* ---- rows ---- */

static bool has_effect(const struct verdict *verdict)
{
    return verdict->code != VERDICT_REFUSED && verdict->code != VERDICT_PARKED;
}

static int64_t next_n(struct store *store)
{
    if (store->next_n == 0) {
        store->next_n = db_int(store->db, 0, "SELECT max(n) FROM op", "") + 1;
    }
    return store->next_n++;
}

static void op_insert(struct application *a, enum op_wait waits)
{
    const struct op *op = a->op;
    struct db *db = a->store->db;
    struct buf data = {0}, boxed = {0};
    const char *body = vault_box(a->store, op, &boxed) ? boxed.data : op->body;
    const char *ticket = a->body.ticket[0] != '\0' ? a->body.ticket : NULL;
    a->n = next_n(a->store);
    a->turn = a->n * TURN_STEP;
    verdict_to_json(&a->verdict, &data);
    db_run(
        db,
        "INSERT INTO op(id, kiosk, incarnation, seq, kind, ticket, wall, offset_s, revision,"
        " body, envelope_hash, chain, arrived_at, judged_at, code, reason, data, acked, n, turn,"
        " waits, helper) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, CASE WHEN ?8 <> 0 THEN ?9 END, ?10, ?11, ?12,"
        " ?13, ?14, ?15, ?16, ?17, ?18, ?19, ?20, ?21, ?22, ?23)",
        "bsiissiiiisbbiisssiiiis", op->id.bytes, sizeof op->id.bytes, op->kiosk, op->incarnation,
        op->seq, op->kind, ticket, op->wall, (int64_t)op->has_offset, op->offset_s, op->revision,
        body, op->has_envelope ? op->envelope_hash : NULL, (size_t)HASH_SIZE, op->chain,
        sizeof op->chain, a->context->arrived_at, a->judged_at, verdict_code_word(a->verdict.code),
        reason_word(a->verdict.reason), data.data, (int64_t)is_hub(a->store), a->n, a->turn,
        (int64_t)waits, a->body.helper);
    buf_fini(&data);
    buf_fini(&boxed);
}

/* A booking's time runs out from its session's end, a request's from when it is settled, of
 * anything else, and of what was not accepted, from now. */
static void envelope_insert(struct application *a)
{
    const struct envelope *e = a->envelope;
    if (e == NULL) {
        return;
    }
    /* These keys only prove a card's phone number, which may be corrected or erased. */
    bool drops_key = is_hub(a->store) && (a->kind == OP_CARD_ADD || a->kind == OP_CARD_END);
    instant over_at = a->over_at != 0 ? a->over_at : a->judged_at;
    int64_t erase_at =
        is_hub(a->store) && !a->stays_open ? over_at + e->erase_days * (int64_t)DAY_S : 0;
    db_run(a->store->db,
           "INSERT INTO envelope(op, key_id, box, contact, erase_days, erase_at)"
           " VALUES(?1, ?2, ?3, ?4, ?5, nullif(?6, 0))",
           "isbbii", a->n, e->key_id, e->later_len > 0 ? (const void *)"" : e->box, e->box_len,
           e->has_contact && !drops_key ? e->contact : NULL, (size_t)HASH_SIZE,
           (int64_t)e->erase_days, erase_at);
    if (e->later_len > 0) {
        parts_expect(a);
    } else if (drops_key || (is_hub(a->store) && row_int(a->body.json, "by_card") != 0)) {
        stored_envelope_rehash(a->store, a->n); /* The hub has changed what the kiosk sent. */
    }
}

/* The verdict again, with what its effects added, and the turn. */
static void op_settle(struct application *a, enum op_wait waits)
{
    struct buf data = {0};
    verdict_to_json(&a->verdict, &data);
    db_run(a->store->db,
           "UPDATE op SET code = ?2, reason = ?3, data = ?4, turn = ?5, waits = ?6, judged_at = ?7"
           " WHERE n = ?1",
           "isssiii", a->n, verdict_code_word(a->verdict.code), reason_word(a->verdict.reason),
           data.data, a->turn, (int64_t)waits, a->judged_at);
    buf_fini(&data);
}

static bool is_same_op(struct query *query, const struct op *op)
{
    size_t len = 0;
    const void *hash = query_blob(query, 8, &len);
    bool same_hash =
        op->has_envelope ? len == HASH_SIZE && memcmp(hash, op->envelope_hash, len) == 0 : len == 0;
    /* Its number may differ: a kiosk set back to an older copy counts anew. */
    return same_hash && str_equal(query_text(query, 1), op->kiosk) &&
           str_equal(query_text(query, 4), op->kind) && query_int(query, 5) == op->wall &&
           query_int(query, 6) == op->revision && str_equal(query_text(query, 7), op->body);
}

/* True when the id is known; then *out answers. */
static bool answer_known(struct store *store, const struct op *op, instant now, struct verdict *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT data, kiosk, incarnation, seq, kind, wall, revision, body, envelope_hash"
                 " FROM op WHERE id = ?1",
                 "b", op->id.bytes, sizeof op->id.bytes);
    if (!query_next(query)) {
        return false;
    }
    if (is_same_op(query, op)) {
        enum status status = verdict_from_json(query_text(query, 0), out);
        assert(status == OK);
        (void)status;
        query_end(query);
        return true;
    }
    query_end(query);
    char id[2 * OP_ID_SIZE + 1];
    hex_encode(op->id.bytes, sizeof op->id.bytes, id);
    LOG_WARN("op %s was received again from %s with different content", id, op->kiosk);
    staff_tell(store, now, "alarm", id, "other_content");
    *out = (struct verdict){
        .code = VERDICT_REFUSED, .reason = REASON_OTHER_CONTENT, .judged_at = now, .left = -1};
    return true;
}

/* ---- one op ---- */

/* For this reason, unless the caller found another before. */
static void park(struct application *a, enum reason reason)
{
    const struct verdict *recorded = a->context->recorded;
    bool is_known = recorded != NULL && recorded->code == VERDICT_PARKED;
    verdict_set(a, VERDICT_PARKED, is_known ? recorded->reason : reason);
}

/* No op's own rule is asked, so a new kind of op is closed to wardens. A viewer may make none. */
static void judge_warden(struct application *a)
{
    verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    for (size_t m = 0; a->store->mechanisms[m] != NULL; m++) {
        if (a->store->mechanisms[m]->judge_warden != NULL) {
            a->store->mechanisms[m]->judge_warden(a);
        }
    }
}

static void redirect(struct application *a)
{
    for (size_t m = 0; is_hub(a->store) && a->store->mechanisms[m] != NULL; m++) {
        if (a->store->mechanisms[m]->redirect != NULL) {
            a->store->mechanisms[m]->redirect(a);
        }
    }
}

static void vet(struct application *a)
{
    for (size_t k = 0; a->store->mechanisms[k] != NULL && has_effect(&a->verdict); k++) {
        if (a->store->mechanisms[k]->vet != NULL) {
            a->store->mechanisms[k]->vet(a);
        }
    }
}

enum reason apply_find_veto(struct store *store, enum op_kind kind, const char *ticket)
{
    const struct op op = {.kiosk = "hub", .body = "{}"};
    const struct apply_context context = {.by_staff = true, .proof = PROOF_GENUINE};
    struct application a = {store,
                            &op,
                            kind,
                            {.note = ""},
                            .context = &context,
                            .judged_at = store->env->wall(store->env->ctx)};
    str_copy(a.body.ticket, sizeof a.body.ticket, ticket);
    verdict_set(&a, VERDICT_ACCEPTED, REASON_NONE);
    vet(&a);
    return a.verdict.reason;
}

static void judge_anew(struct application *a)
{
    redirect(a);
    if (colleagues_is_outsider(a->store, a->context->member)) {
        judge_warden(a);
    } else {
        op_row_of(a->store, a->kind)->judge(a);
    }
    vet(a);
    /* The hub's own slips get secret codes, also if their first date is refused. */
    if (op_makes_ticket(a->kind) && str_equal(a->op->kiosk, "hub")) {
        a->verdict.rules = RULES_LATEST;
    }
}

static void judge(struct application *a)
{
    int kind = op_kind_parse(a->op->kind);
    judge_time(a);
    a->verdict.judged_at = a->judged_at;
    if (kind < 0) {
        park(a, REASON_UNKNOWN_OP);
        return;
    }
    a->kind = (enum op_kind)kind;
    if (body_parse(op_row_of(a->store, a->kind)->members, a->op->body, &a->body) != OK) {
        a->body = (struct op_body){.note = ""};
        park(a, REASON_BAD_BODY);
        return;
    }
    bool is_signed = a->context->by_staff && op_is_of_staff(a->store, a->kind);
    if (is_hub(a->store) && !str_equal(a->op->kiosk, "hub") &&
        !op_is_of_kiosks(a->store, a->kind) && !is_signed) {
        /* Content, enrolment, what time does and what staff do are not a kiosk's to say. */
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
        return;
    }
    if (!str_equal(a->op->kiosk, "hub") && colleagues_is_outsider(a->store, a->context->member)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT); /* A kiosk signs in only staff. */
        return;
    }
    /* What was provisional is judged now; anything else was said for good. */
    if (a->context->recorded != NULL && a->context->recorded->code != VERDICT_PROVISIONAL) {
        a->judged_at = a->context->recorded->judged_at;
        if (is_hub(a->store) && !a->store->is_rebuilding && a->context->member != NULL &&
            (op_row_of(a->store, a->kind)->flags & RIGHT_ALWAYS) != 0) {
            op_row_of(a->store, a->kind)->judge(a);
        }
        if (a->verdict.reason == REASON_NO_RIGHT && has_effect(a->context->recorded)) {
            park(a, REASON_NO_RIGHT);
        } else {
            a->verdict = *a->context->recorded;
        }
        return;
    }
    judge_anew(a);
}

static bool makes_ticket(const struct application *a)
{
    return a->body.ticket[0] != '\0' && op_makes_ticket(a->kind);
}

/* Judged: the rule found no ticket. Recorded: a restored hub hears of a move again before it hears
 * of the ticket, which another kiosk made. */
static bool waits_for_ticket(const struct application *a)
{
    if (!is_hub(a->store) || !has_effect(&a->verdict)) {
        return false;
    }
    if (a->verdict.code == VERDICT_PROVISIONAL && a->verdict.reason == REASON_UNKNOWN_TICKET) {
        return true;
    }
    return a->context->recorded != NULL && a->body.ticket[0] != '\0' && !makes_ticket(a) &&
           !ticket_is_known(a->store, a->body.ticket);
}

/* Most often there are none, which is worth knowing for a whole batch. */
static bool is_any_waiting(struct store *store)
{
    if (!store->is_nobody_waiting) {
        store->is_nobody_waiting =
            db_int(store->db, 0, "SELECT 1 FROM op WHERE waits = 1 LIMIT 1", "") == 0;
    }
    return !store->is_nobody_waiting;
}

/* One that leaves a gap, out of a journal that does not reach back to the copy, stays before what
 * the chain has: the kiosk offers all from there, and what is here already is answered. */
static void advance_chain(struct application *a)
{
    struct chain_head *head = head_find(a->store, a->op->kiosk);
    if (head == NULL) {
        return;
    }
    int64_t last_seq = head->incarnation == a->op->incarnation ? head->last_seq : 0;
    if (a->op->seq == last_seq + 1) {
        head->incarnation = a->op->incarnation;
        head->last_seq = a->op->seq;
        memcpy(head->chain, a->op->chain, sizeof head->chain);
        head->is_dirty = true;
    }
}

void apply_effect(struct application *a)
{
    redirect(a);
    typed_refer(a);
    op_row_of(a->store, a->kind)->effect(a);
    for (size_t m = 0; is_hub(a->store) && a->store->mechanisms[m] != NULL; m++) {
        if (a->store->mechanisms[m]->attend != NULL) {
            a->store->mechanisms[m]->attend(a);
        }
    }
}

static void take_effect(struct application *a)
{
    apply_effect(a);
    for (size_t m = 0; is_hub(a->store) && a->store->mechanisms[m] != NULL; m++) {
        if (a->store->mechanisms[m]->heard != NULL) {
            a->store->mechanisms[m]->heard(a);
        }
    }
}

static void tell_refusal(struct application *a)
{
    for (size_t m = 0; is_hub(a->store) && a->store->mechanisms[m] != NULL; m++) {
        if (a->store->mechanisms[m]->refused != NULL) {
            a->store->mechanisms[m]->refused(a);
        }
    }
}

static enum op_wait find_wait(struct application *a)
{
    return waits_for_ticket(a) ? WAIT_FOR_TICKET : early_move_hold(a) ? WAIT_FOR_STEP : WAIT_NONE;
}

void apply_again(struct application *a)
{
    judge(a);
    enum op_wait waits = find_wait(a);
    if (makes_ticket(a)) {
        ticket_add(a->store, a->op, a->kind, a->n, a->body.ticket);
    }
    if (has_effect(&a->verdict) && waits == WAIT_NONE) {
        /* The messages about an op with an earlier verdict have been sent. */
        (a->context->recorded != NULL ? apply_effect : take_effect)(a);
    }
    typed_keep(a);
    op_settle(a, waits);
}

static void apply_new(struct application *a)
{
    judge(a);
    enum op_wait waits = find_wait(a);
    a->store->is_nobody_waiting = a->store->is_nobody_waiting && waits != WAIT_FOR_TICKET;
    op_insert(a, waits);
    if (makes_ticket(a)) {
        ticket_add(a->store, a->op, a->kind, a->n, a->body.ticket);
    }
    struct verdict judged = a->verdict;
    if (a->verdict.code == VERDICT_PARKED && is_hub(a->store)) {
        char id[2 * OP_ID_SIZE + 1];
        hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
        staff_add(a, "parked", id, reason_word(a->verdict.reason));
    }
    bool acts = has_effect(&a->verdict) && waits == WAIT_NONE;
    if (acts) {
        take_effect(a);
        vault_keep_op(a);
    } else if (a->verdict.code == VERDICT_REFUSED) {
        tell_refusal(a);
    }
    envelope_insert(a);
    typed_keep(a);
    erasure_drop_barred(a);
    if (memcmp(&judged, &a->verdict, sizeof judged) != 0) {
        op_settle(a, waits); /* its effects added something */
    }
    if (is_hub(a->store) &&
        (makes_ticket(a) ? is_any_waiting(a->store) : acts && early_move_is_step(a->kind))) {
        apply_waiting(a->store, a->body.ticket, a->turn, a->context->arrived_at);
    }
}

/* Undoes one op of a batch. Where SQLite has given up the whole transaction (disk full, I/O error)
 * the error stays, so that the batch fails as a whole. */
static void undo_one(struct store *store)
{
    if (db_in_transaction(store->db)) {
        db_clear(store->db);
        db_run(store->db, "ROLLBACK TO one_op", "");
        db_run(store->db, "RELEASE one_op", "");
    }
}

enum status store_apply(struct store *store, const struct op *op, const struct envelope *envelope,
                        const struct apply_context *context, struct verdict *out)
{
    struct application a = {.store = store,
                            .op = op,
                            .envelope = envelope,
                            .context = context,
                            .body = {.note = ""},
                            .verdict = {.left = -1}};
    bool is_alone = !store->is_in_batch;
    enum status status = is_alone ? store_begin(store) : db_status(store->db);
    if (status != OK) {
        return status;
    }
    db_run(store->db, "SAVEPOINT one_op", "");
    size_t dirty_before = store->dirty_len;
    if (answer_known(store, op, context->arrived_at, &a.verdict)) {
        if (plant_is(store->env, PLANT_NOT_IDEMPOTENT)) {
            db_run(store->db,
                   "UPDATE pool SET drawn = drawn + CAST(?1 ->> 'seats' AS INTEGER)"
                   " WHERE session = ?1 ->> 'session'"
                   " AND owner = 'hub'",
                   "s", op->body);
        }
    } else {
        apply_new(&a);
    }
    body_fini(&a.body);
    store_forget_judged(store);
    status = db_status(store->db);
    if (status == OK) {
        db_run(store->db, "RELEASE one_op", "");
        status = db_status(store->db);
    }
    if (status == OK) {
        advance_chain(&a);
    } else {
        undo_one(store);
        store->dirty_len = dirty_before;
        store->next_n = 0;
        catalogue_forget(store);
    }
    status = batch_end(store, is_alone, status);
    if (status == OK) {
        *out = a.verdict;
    }
    return status;
}

/* ---- ops that waited for a ticket, or for an earlier step of it ---- */

static void read_op(struct query *query, struct arena *arena, struct op *op)
{
    size_t len = 0;
    const void *bytes = query_blob(query, 1, &len);
    memcpy(op->id.bytes, bytes, len < OP_ID_SIZE ? len : OP_ID_SIZE);
    str_copy(op->kiosk, sizeof op->kiosk, query_text(query, 2));
    op->incarnation = query_int(query, 3);
    op->seq = query_int(query, 4);
    str_copy(op->kind, sizeof op->kind, query_text(query, 5));
    op->wall = query_int(query, 6);
    op->has_offset = !query_is_null(query, 7);
    op->offset_s = query_int(query, 7);
    op->revision = query_int(query, 8);
    op->body = arena_strdup(arena, query_text(query, 9));
}

static void finish_waiting(struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    bool is_early = early_move_hold(a);
    if (has_effect(&a->verdict) && !is_early) {
        take_effect(a);
    }
    op_settle(a, is_early ? WAIT_FOR_STEP : WAIT_NONE);
    typed_keep(a);
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
    feed_mark(a->store, "verdict", id);
}

/* Returns the row of the next op to apply, or 0. */
static int64_t next_waiting(struct store *store, const char *ticket)
{
    int64_t n = !is_any_waiting(store)
                    ? 0
                    : db_int(store->db, 0,
                             "SELECT n FROM op WHERE ticket = ?1 AND waits = 1 ORDER BY n LIMIT 1",
                             "s", ticket);
    return n != 0 ? n : early_move_release(store, ticket);
}

void apply_waiting(struct store *store, const char *ticket, int64_t turn, instant arrived_at)
{
    struct arena arena = {0};
    for (int round = 1; round < TURN_STEP; round++) {
        int64_t n = next_waiting(store, ticket);
        if (n == 0) {
            break;
        }
        struct query *query =
            db_query(store->db,
                     "SELECT n, id, kiosk, incarnation, seq, kind, wall, offset_s, revision, body,"
                     " judged_at, data FROM op WHERE n = ?1",
                     "i", n);
        if (!query_next(query)) {
            break;
        }
        struct op op = {0};
        struct apply_context context = {.arrived_at = arrived_at, .proof = PROOF_GENUINE};
        struct application a = {.store = store, .op = &op, .context = &context};
        a.verdict.left = -1;
        a.n = query_int(query, 0);
        a.turn = turn + round;
        a.judged_at = query_int(query, 10);
        a.has_clock = true;
        read_op(query, &arena, &op);
        struct verdict recorded;
        bool is_recorded = verdict_from_json(query_text(query, 11), &recorded) == OK &&
                           recorded.code != VERDICT_PROVISIONAL;
        query_end(query);
        int kind = op_kind_parse(op.kind);
        if (kind < 0 ||
            body_parse(op_row_of(store, (enum op_kind)kind)->members, op.body, &a.body) != OK) {
            /* It was parsed when it came. */
            assert(false && "an op that waits does not parse");
        }
        a.kind = (enum op_kind)kind;
        /* Who signed it was looked at when it came. */
        context.by_staff = op_is_of_staff(store, a.kind) && a.body.by[0] != '\0';
        context.member = context.by_staff ? a.body.by : NULL;
        a.verdict.judged_at = a.judged_at;
        if (is_recorded) {
            context.recorded = &recorded;
            a.verdict = recorded;
        } else {
            judge_anew(&a);
        }
        finish_waiting(&a);
        body_fini(&a.body);
        arena_reset(&arena);
    }
    arena_fini(&arena);
}
