#include "features/escalation/straight.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/escalation/reach.h"
#include "features/escalation/recipients.h"
#include "features/jobs/job.h"
#include "features/jobs/route.h"
#include "features/notifications/sealed.h"

void straight_hear(struct application *a)
{
    if (route_has_straight(store_catalogue_locked(a->store), a->body.request)) {
        due_set(a->store, STRAIGHT_DUE, a->body.ticket, a->context->arrived_at + DAY_S);
    }
}

static void unmark(struct store *store, const char *ticket)
{
    db_run(store->db, "DELETE FROM due WHERE kind = ?1 AND key = ?2", "ss", STRAIGHT_DUE, ticket);
}

void straight_forget(struct store *store, const struct due_row *due, [[maybe_unused]] instant now)
{
    unmark(store, due->key);
}

/* Ranks a staff member as a candidate for owning the request; higher is better, and 0 means not
 * eligible. */
static int rank(const struct member *member, const struct incident *request, const char *named)
{
    enum { ANY_MANAGER = 1, OWN_MANAGER, OFFICER, NAMED };
    if (str_equal(member->id, named)) {
        return NAMED;
    }
    if (member->role == MEMBER_OFFICER && member_has_grid(member, request->grid)) {
        return OFFICER;
    }
    if (member->role != MEMBER_HEAD) {
        return 0;
    }
    return member->station[0] != '\0' ? OWN_MANAGER : ANY_MANAGER;
}

static const char *choose_member(struct store *store, const struct incident *request,
                                 const char *named, struct arena *arena)
{
    struct member *staff = nullptr;
    const char *chosen = nullptr;
    int best = 0;
    size_t n = recipients_list_staff(store, request->station, arena, &staff);
    for (size_t i = 0; i < n; i++) {
        if (rank(&staff[i], request, named) > best &&
            right_to_have(store, request->ref, &staff[i]) == REASON_NONE) {
            best = rank(&staff[i], request, named);
            chosen = staff[i].id;
        }
    }
    return chosen;
}

/* Returns whether staff have decided nothing about the request yet. A finding (a request that staff
 * filed for something they saw) is owned by its author from the start, which does not count as a
 * decision. */
static bool is_undecided(struct store *store, const struct incident *request)
{
    return request->state == INCIDENT_WAITING && request->owner[0] == '\0'
               ? true
               : db_int(store->db, 0,
                        "SELECT 1 FROM request r WHERE r.ticket = ?1 AND " REQUEST_IS_FINDING
                        " AND (SELECT count(*) FROM ticket_event e WHERE e.ticket = ?1) = 1",
                        "s", request->ref) != 0;
}

/* Passes the request to the partner that a routing rule names, unless staff have already acted on
 * it. Returns whether it did. */
static bool pass_on(struct store *store, const struct hub_keys *keys, const char *ticket,
                    struct arena *arena, instant now)
{
    struct incident request;
    struct route_match *matches = nullptr;
    if (!incident_read(store, REACH_REQUEST, ticket, arena, &request) ||
        !is_undecided(store, &request) ||
        db_int(store->db, 0, "SELECT 1 FROM job WHERE ticket = ?1 LIMIT 1", "s", ticket) != 0 ||
        route_list_straight(store, keys, ticket, arena, &matches) == 0) {
        return false;
    }
    struct job_body job = {.ticket = ticket,
                           .party = matches->partner->id,
                           .answer_s = (int64_t)matches->route->answer_minutes * MINUTE_S};
    job.to = request.is_urgent || request.owner[0] != '\0'
                 ? ""
                 : choose_member(store, &request, matches->route->member, arena);
    if (job.to == nullptr) {
        return false;
    }
    SCOPED_BUF body = {};
    job_put_body(store, &job, &body);
    /* The op is dated at the request's time, so a restored hub that repeats it gets the same job id
     * and link. */
    due_submit(store, OP_JOB_PASS, ticket, request.raised_at, body.data, now);
    return true;
}

static bool is_still_arriving(struct store *store, const struct hub_keys *keys, const char *ticket,
                              struct arena *arena)
{
    int64_t op = db_int(store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket);
    return sealed_read(store, keys, op, nullptr, 0, arena, nullptr) == SEALED_INCOMPLETE;
}

bool straight_catch_up(struct store *store, const struct hub_keys *keys, instant now)
{
    SCOPED_BUF tickets = {};
    bool has_passed = false;
    if (!route_has_straight(store_catalogue_locked(store), nullptr)) {
        return false;
    }
    struct query *row = db_query(store->db, "SELECT key FROM due WHERE kind = ?1 ORDER BY at, key",
                                 "s", STRAIGHT_DUE);
    while (query_next(row)) {
        buf_puts(&tickets, query_text(row, 0));
        buf_putc(&tickets, '\0');
    }
    for (size_t at = 0; at < tickets.len; at += strlen(tickets.data + at) + 1) {
        SCOPED_ARENA arena = {};
        if (!is_still_arriving(store, keys, tickets.data + at, &arena)) {
            unmark(store, tickets.data + at);
            has_passed = pass_on(store, keys, tickets.data + at, &arena, now) || has_passed;
        }
    }
    return has_passed;
}
