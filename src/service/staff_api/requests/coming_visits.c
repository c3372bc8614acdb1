#include "service/staff_api/requests/coming_visits.h"

#include "base/str.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/staff/standing.h"
#include "lib/db/db.h"

bool visit_tickets_have(const struct visit_tickets *tickets, const char *ticket)
{
    for (size_t i = 0; i < tickets->n; i++) {
        if (str_equal(tickets->all[i], ticket)) {
            return true;
        }
    }
    return false;
}

static bool is_on_hold(struct store *store, const char *ticket)
{
    struct request_standing standing = {.is_pending = false};
    request_stands(store, ticket, &standing);
    return agreed_visit_is_on_hold(&standing.status);
}

struct coming_visits coming_visits_find(const struct request_reader *reader)
{
    const struct member *member = reader->member;
    struct coming_visits found = {.own.n = 0};
    struct query *row = db_query(
        store_db(reader->store),
        "SELECT " MERGED_LEAD
        ", r.owner FROM kiosk k CROSS JOIN request r INDEXED BY request_listed"
        " ON r.kiosk = k.id WHERE (?1 = '' OR k.station = ?1) AND " REQUEST_HAS_OPEN_STATE
        " AND r.agreed_until > ?2 AND (r.owner = ?3 OR (?4 <> 0 AND " REQUEST_IS_UNTAKEN "))"
        " ORDER BY r.agreed_at, r.op",
        "sisi", member->station, instant_of_day(day_of_instant(reader->now), 0), member->id,
        (int64_t)(member->role == MEMBER_HEAD));
    while (query_next(row)) {
        const char *ticket = arena_strdup(reader->arena, query_text(row, 0));
        struct visit_tickets *list = nullptr;
        if (str_equal(query_text(row, 1), member->id)) {
            list = &found.own;
        } else if (is_on_hold(reader->store, ticket)) {
            list = &found.held;
        }
        if (list != nullptr && list->n < COMING_VISITS_MAX && !visit_tickets_have(list, ticket)) {
            list->all[list->n++] = ticket;
        }
    }
    return found;
}
