#include "features/requests/caller.h"

#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/staff/bare_number.h"
#include "core/staff/member.h"
#include "core/staff/slip_code.h"
#include "core/store/internal.h"

bool caller_may_note(const struct member *member, const struct right_matter *request)
{
    return member->is_active &&
           member_may(member->role, request->is_confidential ? RIGHT_OPEN_REQUEST : RIGHT_JOT,
                      request);
}

bool caller_offers(const struct request_status *status, enum op_kind kind)
{
    bool is_noted = kind == OP_WITHDRAW || kind == OP_RATE ||
                    (kind == OP_CONFIRM && status->state != REQUEST_CONFIRMED) ||
                    (kind == OP_REOPEN && status->state != REQUEST_REFUSED);
    return is_noted && request_offers(status, kind, MOVER_VISITOR);
}

static bool is_from_call(const struct application *a)
{
    return str_equal(row_text(a->body.json, "via"), CALLER_VIA);
}

enum reason caller_find_objection(struct application *a, const struct request_status *status)
{
    struct member clerk;
    struct right_matter request;
    if (!is_from_call(a) || !is_hub(a->store)) {
        return REASON_NONE;
    }
    if (!member_find(a->store, a->body.helper, &clerk) ||
        !member_matter(a->store, &clerk, a->body.ticket, &request) ||
        !caller_may_note(&clerk, &request)) {
        return REASON_NO_RIGHT;
    }
    return caller_offers(status, a->kind) && !(a->body.rating > 0 && status->is_rated)
               ? REASON_NONE
               : REASON_NOT_ALLOWED_NOW;
}

bool caller_is_satisfied(const struct application *a)
{
    return a->kind == OP_FOLLOW_UP && a->verdict.rules >= RULES_NOTED_CALLS &&
           str_equal(a->body.note, "satisfied");
}

static void rate_job(struct application *a, int64_t rating)
{
    db_run(a->store->db,
           "UPDATE job SET rating = ?2 WHERE ticket = ?1 AND state = 'confirmed'"
           " AND reopened_at = 0",
           "si", a->body.ticket, rating);
}

void caller_write(struct application *a, int64_t op, const struct request_status *before)
{
    bool is_satisfied = caller_is_satisfied(a);
    bool is_noted = is_satisfied || is_from_call(a) || bare_number_is_members_move(a);
    bool is_by_reprint = a->verdict.rules >= RULES_SECRET_CODES && is_hub(a->store) &&
                         slip_is_reprint_used(a->store, a->body.json);
    int64_t source = SOURCE_RESIDENT;
    if (is_noted) {
        source = SOURCE_STAFF;
    } else if (is_by_reprint) {
        source = SOURCE_REPRINT;
    }
    int64_t rating = a->kind == OP_FOLLOW_UP ? 0 : a->body.rating;
    if (a->kind == OP_CONFIRM || is_satisfied) {
        db_run(a->store->db, "UPDATE request SET is_confirmation_noted = ?2 WHERE op = ?1", "ii",
               op, source);
    }
    if (is_satisfied && !before->is_rated && !before->is_unrated) {
        rating = CALLER_SATISFIED_RATING;
        rate_job(a, rating);
    }
    if ((a->kind == OP_REOPEN || a->kind == OP_REDO) &&
        before->noted_rating >= CALLER_SATISFIED_RATING) {
        /* The resident was not satisfied after all, so clear the rating of the outside party's
         * job. */
        rate_job(a, 0);
    }
    /* A rating given when reopening is about the earlier work, and is not stored here. If a
     * different rating replaces one that staff recorded, the resident may have to be called back
     * again. */
    if (rating > 0 && a->kind != OP_REOPEN && !(is_noted && before->is_rated)) {
        db_run(a->store->db,
               "UPDATE request SET called_back = CASE WHEN is_rating_noted = 1 AND rating <> ?2"
               " THEN 0 ELSE called_back END, rating = ?2, is_rating_noted = ?3 WHERE op = ?1",
               "iii", op, rating, source);
    }
}
