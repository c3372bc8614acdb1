#include "core/staff/bare_number.h"

#include "base/str.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"

static struct number_rights find_open_rights(bool is_request, bool is_discreet)
{
    return (struct number_rights){.shows_details = !is_request && !is_discreet,
                                  .may_move = !is_discreet};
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
                             struct number_rights *out)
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
    *out = may_help(store, ticket, staff)
               ? (struct number_rights){.shows_details = true, .may_move = true}
               : find_open_rights(is_request, retired_is_discreet(store, is_request, programme));
    return true;
}

static bool is_holders_move(enum op_kind kind)
{
    return kind == OP_WITHDRAW || kind == OP_CONFIRM || kind == OP_REOPEN || kind == OP_RATE ||
           kind == OP_CANCEL || kind == OP_REBOOK || kind == OP_ACCEPT || kind == OP_ENTRUST;
}

/* A slip with several dates has a code for only one of them. Kiosks move the others by number, so
 * the hub cannot tell whether that slip was scanned. */
static bool has_several_dates(struct store *store, const char *ticket)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    return query_dates(store, ticket, dates) > 1;
}

void bare_number_vet(struct application *a)
{
    struct number_rights rights;
    if (is_hub(a->store) && is_holders_move(a->kind) && a->context->proof != PROOF_GENUINE &&
        !str_equal(a->op->kiosk, "hub") &&
        bare_number_find_rights(a->store, a->body.ticket, a->body.helper, &rights) &&
        !rights.may_move && !has_several_dates(a->store, a->body.ticket)) {
        a->verdict = (struct verdict){.judged_at = a->judged_at, .left = -1};
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_PROVEN);
    }
}
