#include "core/staff/bare_number.h"

#include "base/str.h"
#include "core/domain/body_writer.h"
#include "core/domain/rules_version.h"
#include "core/staff/complaint.h"
#include "core/staff/member.h"
#include "core/staff/slip_code.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"

static const char *const proof_words[] = {
    [NUMBER_UNSTATED] = "",      [NUMBER_ALONE] = "none",       [NUMBER_WITH_OLD_CODE] = "old_code",
    [NUMBER_WITH_CODE] = "code", [NUMBER_WITH_PHONE] = "phone", [NUMBER_WITH_CARD] = "card"};

void bare_number_put_claim(const struct number_claim *claim, struct buf *out)
{
    body_add_if_there(out, "proof", proof_words[claim->proof]);
    if (claim->issued_at != 0) {
        body_put_name(out, "issued_at");
        buf_printf(out, "%lld", (long long)claim->issued_at);
    }
}

struct number_claim bare_number_read_claim(const struct json_t *object)
{
    struct number_claim claim = {NUMBER_ALONE, row_int(object, "issued_at")};
    for (size_t i = 0; i < sizeof proof_words / sizeof proof_words[0]; i++) {
        if (str_equal(proof_words[i], row_text(object, "proof"))) {
            claim.proof = (enum number_proof)i;
        }
    }
    return claim;
}

static bool may_help(struct store *store, const char *ticket, const char *staff)
{
    struct member member;
    struct right_matter matter;
    return staff[0] != '\0' && member_find(store, staff, &member) && member.is_active &&
           member_matter(store, &member, ticket, &matter) &&
           member_may(member.role, matter.is_confidential ? RIGHT_OPEN_CONFIDENTIAL : RIGHT_LIST,
                      &matter);
}

bool bare_number_find_rights(struct store *store, const char *ticket, const char *staff,
                             struct number_claim claim, struct number_rights *out)
{
    struct query *query = db_query(store->db,
                                   "SELECT 1, kind FROM request WHERE ticket = ?1"
                                   " UNION ALL SELECT 0, programme FROM booking WHERE ticket = ?1",
                                   "s", ticket);
    if (!query_next(query)) {
        return false;
    }
    char programme[CONTENT_ID_SIZE];
    bool is_request = query_int(query, 0) != 0;
    (void)str_copy(programme, sizeof programme, query_text(query, 1));
    query_end(query);
    bool is_helped = may_help(store, ticket, staff);
    bool is_ordinary = !retired_is_discreet(store, is_request, programme) &&
                       !(is_request && complaint_is_about_staff(store, ticket));
    bool is_hers = claim.proof == NUMBER_WITH_CODE
                       ? !slip_is_void(store, ticket, claim.issued_at)
                       : claim.proof == NUMBER_WITH_PHONE && !is_request;
    *out = (struct number_rights){.shows_details = is_helped || (is_ordinary && !is_request),
                                  .may_move = is_helped || (is_ordinary && is_hers)};
    out->may_check_in = out->may_move || claim.proof == NUMBER_WITH_CARD ||
                        (claim.proof == NUMBER_WITH_OLD_CODE && is_ordinary &&
                         !slip_is_void(store, ticket, claim.issued_at));
    return true;
}

bool bare_number_is_holders_move(enum op_kind kind)
{
    return kind == OP_WITHDRAW || kind == OP_CONFIRM || kind == OP_REOPEN || kind == OP_RATE ||
           kind == OP_CANCEL || kind == OP_REBOOK || kind == OP_ACCEPT || kind == OP_ENTRUST ||
           kind == OP_CHECK_IN;
}

/* Returns whether the hub accepts an action on a ticket from a kiosk of release 0.8, which sends
 * the ticket's number without proof of ownership. Check-ins pass, and so do bookings with several
 * dates, because such a kiosk has only the ticket numbers of the other dates. Cancelling,
 * withdrawing and accepting pass if the slip's short code would allow them, because an offline
 * kiosk has already told the visitor that the action is recorded. */
static bool counts_from_release_0_8(const struct application *a)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    struct number_rights rights;
    const struct number_claim code = {NUMBER_WITH_CODE, INT64_MAX};
    return a->kind == OP_CHECK_IN || query_dates(a->store, a->body.ticket, dates) > 1 ||
           ((a->kind == OP_CANCEL || a->kind == OP_WITHDRAW || a->kind == OP_ACCEPT) &&
            bare_number_find_rights(a->store, a->body.ticket, "", code, &rights) &&
            rights.may_move);
}

static bool is_allowed(const struct application *a)
{
    struct number_rights rights;
    struct number_claim claim = bare_number_read_claim(a->body.json);
    /* If the ticket is not in the local database, the action is not refused here. A kiosk does not
     * store every ticket, and the hub checks the action again when it arrives. */
    return !bare_number_find_rights(a->store, a->body.ticket, a->body.helper, claim, &rights) ||
           rights.may_move || (rights.may_check_in && a->kind == OP_CHECK_IN) ||
           (claim.proof == NUMBER_UNSTATED && (!is_hub(a->store) || counts_from_release_0_8(a)));
}

void bare_number_vet(struct application *a)
{
    if (is_hub(a->store) && (a->kind == OP_CONFIRM || a->kind == OP_RATE)) {
        a->verdict.rules = RULES_LATEST;
    }
    if (!bare_number_is_holders_move(a->kind) || a->context->proof == PROOF_GENUINE ||
        (a->context->proof == PROOF_KEY_UNKNOWN && !is_hub(a->store)) || a->context->by_staff ||
        str_equal(a->op->kiosk, "hub")) {
        return;
    }
    if (!is_allowed(a)) {
        a->verdict = (struct verdict){.judged_at = a->judged_at, .left = -1};
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
    }
}

bool bare_number_is_members_move(const struct application *a)
{
    return a->verdict.rules >= RULES_SECRET_CODES &&
           (a->kind == OP_CONFIRM || a->kind == OP_RATE) && a->body.helper[0] != '\0' &&
           a->body.token[0] == '\0' &&
           bare_number_read_claim(a->body.json).proof <= NUMBER_WITH_OLD_CODE;
}
