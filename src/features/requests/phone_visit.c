#include "features/requests/phone_visit.h"

#include "base/scope.h"
#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/requests/follow_up.h"

bool phone_visit_is_ordered_by(const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (kind->fields[i].kind == FIELD_PLACE && kind->fields[i].place == PLACE_DOOR) {
            return true;
        }
    }
    return false;
}

static bool can_wait(const struct urgency *urgency)
{
    return urgency != nullptr && !urgency->is_danger && urgency->term.unit != TERM_MINUTES &&
           urgency->term.unit != TERM_HOURS;
}

bool phone_visit_is_unconfirmed(struct store *store, const char *ticket)
{
    struct query *row = db_query(
        store->db,
        "SELECT r.kind, r.urgency FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1"
        " AND " REQUEST_IS_OPEN " AND (o.body ->> 'via') = 'phone'"
        " AND NOT EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket"
        " AND e.kind IN('work', 'done'))",
        "s", ticket);
    if (!query_next(row)) {
        return false;
    }
    SCOPED_ARENA arena = {};
    const struct request_kind *kind = retired_find_request(store, query_text(row, 0), &arena);
    bool is_so = kind != nullptr && !retired_is_discreet(store, true, kind->id) &&
                 phone_visit_is_ordered_by(kind) &&
                 can_wait(request_find_urgency(kind, query_text(row, 1)));
    query_end(row);
    return is_so && !follow_up_is_contacted(store, ticket);
}
