#include "features/requests/finding.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "features/requests/times.h"

bool finding_fits(const struct catalogue *catalogue, const struct request_kind *kind)
{
    return !request_is_discreet(catalogue, kind) && kind->answer_hours == 0 &&
           (kind->visitors == 0 || kind->is_joinable || kind->is_on_the_way ||
            (request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN) != nullptr &&
             kind->contact.phone != PHONE_REQUIRED));
}

bool finding_is(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " REQUEST_IS_FINDING, "s",
                  ticket) != 0;
}

static bool is_finding(const struct application *a)
{
    return json_object_get(a->body.json, FINDING_MEMBER) != nullptr;
}

static const char *finder_of(const struct application *a)
{
    return a->body.helper[0] != '\0' ? a->body.helper : a->body.by;
}

static bool may_take(struct application *a, const char *station)
{
    struct member member;
    /* On a kiosk that is its own hub, the ops of the staff web page carry the kiosk's id instead of
     * "hub". */
    return is_hub(a->store) && (str_equal(a->op->kiosk, "hub") || a->store->role != STORE_HUB) &&
           member_find(a->store, finder_of(a), &member) && member.is_active &&
           member_may(
               member.role, RIGHT_TAKE,
               &(struct right_matter){.is_of_station = catalogue_is_for(member.station, station)});
}

void finding_judge(struct application *a, const struct request_kind *kind, const char *station)
{
    if (!is_finding(a)) {
        return;
    }
    const json_t *found = json_object_get(a->body.json, FINDING_MEMBER);
    const struct urgency *urgency =
        kind != nullptr ? request_find_urgency(kind, a->body.urgency) : nullptr;
    instant until = json_integer_value(found);
    if (!may_take(a, station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (urgency == nullptr || !finding_fits(store_catalogue_locked(a->store), kind) ||
               !json_is_integer(found)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (until != 0 && !urgency->is_danger) {
        a->verdict.due_at = until;
        if (!times_is_in_reach(until, a->judged_at)) {
            verdict_set(a, VERDICT_REFUSED,
                        until <= a->judged_at ? REASON_TOO_LATE : REASON_BAD_BODY);
        }
    }
}

void finding_write(struct application *a)
{
    if (is_finding(a) && is_hub(a->store)) {
        bool is_own_task = op_kind_parse(a->op->kind) == OP_CARE_WISH ||
                           row_int(a->body.json, FINDING_REMINDER) == 1;
        db_run(a->store->db,
               "UPDATE request SET state = 'taken', owner = ?2, role = ?3 WHERE op = ?1", "iss",
               a->n, finder_of(a),
               request_role_word(is_own_task ? REQUEST_ROLE_NEXT_VISIT : REQUEST_ROLE_FINDING));
        ticket_event_add(a, a->body.ticket, op_kind_word(OP_TAKE), "");
    }
}
