#include "features/requests/notes.h"

#include "base/str.h"
#include "core/domain/charge.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/records/heard.h"
#include "features/requests/attachments.h"
#include "features/requests/hints.h"
#include "features/requests/reply_page.h"
#include "features/requests/words.h"
#include "features/requests/work_order.h"

/* The retention period for notes on a request that has no envelope, and whose kind is no longer in
 * the content. */
constexpr int ERASE_DAYS_USUAL = 90;

bool request_notes_may_write(enum member_role role, enum op_kind kind,
                             const struct right_matter *request)
{
    /* Whoever answers the phone may leave a note or a reply without taking the request over. */
    bool is_for_all = kind != OP_CALL_BACK && !request->is_confidential;
    return charge_allows(role, is_for_all ? RIGHT_JOT : RIGHT_OPEN_REQUEST, request);
}

static bool needs_call_back(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request WHERE ticket = ?1 AND rating <= ?2 AND called_back = 0",
                  "si", ticket, (int64_t)BAD_RATING_MAX) != 0;
}

int32_t request_notes_erase_days(struct store *store, const char *ticket)
{
    int32_t days = ERASE_DAYS_USUAL;
    const struct catalogue *catalogue = store_catalogue(store);
    struct query *query = db_query(store->db,
                                   "SELECT " REQUEST_FIRST_KIND ", e.erase_days FROM request r"
                                   " LEFT JOIN envelope e ON e.op = r.op WHERE r.ticket = ?1",
                                   "s", ticket);
    if (query_next(query)) {
        const struct request_kind *kind = catalogue_find_request(catalogue, query_text(query, 0));
        if (!query_is_null(query, 1)) {
            days = (int32_t)query_int(query, 1);
        } else if (kind != nullptr) {
            days = kind->contact.erase_days;
        }
        query_end(query);
    }
    return days;
}

/* ---- the ops ---- */

static bool has_right(struct application *a)
{
    struct member member;
    struct right_matter request;
    if (a->context->member == nullptr) {
        return true; /* An op without a member is the hub operator's. */
    }
    return right_signer(a, &member) && member_matter(a->store, &member, a->body.ticket, &request) &&
           request_notes_may_write(member.role, a->kind, &request);
}

/* Returns whether the resident has yet to be told the result of a closed request. That phone call
 * can be handed to a colleague like a call back. */
static bool has_untold_result(struct store *store, const char *ticket)
{
    struct heard heard;
    (void)heard_read(store, ticket, &heard);
    return heard.news != 0 &&
           (heard.truth.state == TERMS_DONE || heard.truth.state == TERMS_UNDONE);
}

static enum reason find_objection(struct application *a)
{
    const char *result = row_text(a->body.json, "result");
    if (!db_int(a->store->db, 0, "SELECT 1 FROM request WHERE ticket = ?1", "s", a->body.ticket)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!has_right(a)) {
        return REASON_NO_RIGHT;
    }
    if (a->kind == OP_REPLY) {
        return a->body.note[0] != '\0' ? REASON_NONE : REASON_NEEDS_NOTE;
    }
    if (a->body.note[0] != '\0') {
        /* An internal note must be in the encrypted envelope, not the body. */
        return REASON_BAD_BODY;
    }
    if (a->kind == OP_REQUEST_NOTE && a->op->has_envelope && work_order_is_in_op(a)) {
        return work_order_judge_correction(a);
    }
    if (a->kind == OP_REQUEST_NOTE) {
        return a->op->has_envelope ? REASON_NONE : REASON_NEEDS_NOTE;
    }
    struct member to;
    bool is_passed = str_equal(result, CALL_BACK_PASSED) && member_find(a->store, a->body.to, &to);
    if (is_passed &&
        (!to.is_active || right_to_have(a->store, a->body.ticket, &to) != REASON_NONE)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (!is_passed && !str_equal(result, CALL_BACK_REACHED) &&
        !str_equal(result, CALL_BACK_UNREACHABLE)) {
        return REASON_BAD_BODY;
    }
    bool is_owed = needs_call_back(a->store, a->body.ticket) ||
                   (is_passed && has_untold_result(a->store, a->body.ticket));
    return is_owed ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

/* Applies a reply, a note or a call back at the hub. The text of an internal note is stored by
 * after_apply instead, which does so for every op that carries one. */
static void apply(struct application *a)
{
    if (is_hub(a->store) && a->kind == OP_REPLY) {
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_REPLY), a->body.note);
    } else if (is_hub(a->store) && a->kind == OP_REQUEST_NOTE) {
        work_order_write_correction(a);
    } else if (is_hub(a->store) && a->kind == OP_CALL_BACK &&
               !str_equal(row_text(a->body.json, "result"), CALL_BACK_PASSED)) {
        db_run(a->store->db, "UPDATE request SET called_back = 1 WHERE ticket = ?1", "s",
               a->body.ticket);
    }
}

/* ---- keeping and erasing ---- */

/* Returns whether the op has an envelope. It reads the op's row, because an op that had to wait for
 * its ticket comes without the flag `has_envelope`. */
static bool has_envelope(struct application *a)
{
    return db_int(a->store->db, 0, "SELECT 1 FROM op WHERE n = ?1 AND envelope_hash IS NOT NULL",
                  "i", a->n) != 0;
}

static void add_note(struct application *a)
{
    db_run(a->store->db,
           "INSERT INTO request_note(ticket, op, turn, at) VALUES(?1, ?2, ?3, ?4)"
           " ON CONFLICT DO NOTHING",
           "siii", a->body.ticket, a->n, a->turn, a->judged_at);
    a->stays_open =
        db_int(a->store->db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_AWAITED,
               "s", a->body.ticket) != 0;
    request_attachments_schedule(a->store, a->body.ticket);
}

/* Stores the op's internal note. Any staff op on a request may carry one, not only
 * `request_note`. */
static void after_apply(struct application *a)
{
    if (a->body.ticket[0] == '\0' || op_makes_ticket(a->kind)) {
        return;
    }
    bool may_have_note = a->kind == OP_REQUEST_NOTE || a->kind == OP_JOB_PASS ||
                         request_is_move_of(a->kind, MOVER_STAFF);
    bool has_note = may_have_note && has_envelope(a) && !typed_is_all_of_envelope(a->body.json);
    if (a->kind == OP_CALL_BACK || has_note) {
        add_note(a);
    }
}

static const struct op_row ops[] = {
    {OP_REQUEST_NOTE, BY_STAFF, "ticket by", decide, apply},
    {OP_REPLY, BY_STAFF, "ticket by", decide, apply},
    {OP_CALL_BACK, BY_STAFF, "ticket by", decide, apply},
    {0},
};
static const struct derived_row derived[] = {{"request_note", "ticket, op, turn, at"}, {0}};
const struct mechanism mechanism_request_notes = {.ops = ops,
                                                  .typed = request_words_rows,
                                                  .derived = derived,
                                                  .ledger = &request_reply_page,
                                                  .attend = after_apply,
                                                  .refused = hints_hear_refusal};
