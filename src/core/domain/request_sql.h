/* Whether a request is open, who has it, when it is due and whether it is late, as SQL about the
 * row `request r`. core/domain/request.h says the same in C, and explains the terms. */
#ifndef CORE_DOMAIN_REQUEST_SQL_H
#define CORE_DOMAIN_REQUEST_SQL_H

/* True unless the request was merged into another. A merged duplicate keeps its row for its
 * resident, with the state of the request that it was merged into. It is no separate work for
 * staff, and no statistic counts it. */
#define REQUEST_IS_UNMERGED "r.merged_into = ''"
/* The ticket that leads the request's group of merged requests. It is the request's own unless that
 * was merged. */
#define MERGED_LEAD "coalesce(nullif(r.merged_into, ''), r.ticket)"
/* A statement that selects the tickets of the group to which the ticket ?1 belongs. */
#define REQUEST_GROUP_TICKETS                                                                      \
    "SELECT " MERGED_LEAD " FROM request r WHERE r.ticket = ?1 UNION ALL SELECT g.ticket"          \
    " FROM request r JOIN request g ON g.merged_into = " MERGED_LEAD                               \
    " WHERE r.ticket = ?1 AND g.merged_into <> ''"
/* The tickets of the merged group to which the row `r` belongs, as a list for IN. */
#define MERGED_TICKETS                                                                             \
    "(SELECT " MERGED_LEAD " UNION ALL SELECT mate.ticket FROM request mate"                       \
    " WHERE mate.merged_into = " MERGED_LEAD " AND mate.merged_into <> '')"
/* False for the request that is filed when a resident follows a posting. Such a request is closed
 * at once, has no due time, and is no work for staff. */
#define REQUEST_IS_WORK "(r.due_at <> 0 OR r.closed_at IS NULL OR r.closed_at <> r.filed_at)"
#define REQUEST_IS_COUNTED "(" REQUEST_IS_UNMERGED " AND " REQUEST_IS_WORK ")"
/* The JSON body of `op o`, the op that filed the request, with any corrections that staff have
 * since made to the form's answers. */
#define REQUEST_BODY "coalesce(nullif(r.corrected_body, ''), o.body)"
/* The kind of request whose form the resident filled in, and whose terms the resident agreed to. */
#define REQUEST_FIRST_KIND "coalesce(nullif(r.first_kind, ''), r.kind)"

/* r.role is a word of enum request_role (core/domain/passed.h). */
#define REQUEST_IS_FINDING "r.role IN('finding', 'next_visit')"
#define REQUEST_IS_CLAIM "r.role = 'claim'"
/* True if a person has reported the request. A planned next visit and a sensor's notice count only
 * after staff change their kind, or merge a report into them. */
#define REQUEST_IS_REPORTED                                                                        \
    "(r.role NOT IN('next_visit', 'sensor') OR r.kind <> " REQUEST_FIRST_KIND                      \
    " OR EXISTS (SELECT 1 FROM request mate WHERE mate.merged_into = r.ticket"                     \
    " AND mate.merged_into <> '' AND mate.role NOT IN('next_visit', 'sensor')))"
#define REQUEST_IS_IN_FIGURES "(" REQUEST_IS_COUNTED " AND " REQUEST_IS_REPORTED ")"
/* True for a wish that is still on the public wall, although the neighbour who offered to fulfil it
 * has done so. */
#define REQUEST_HAS_GIFT                                                                           \
    "EXISTS (SELECT 1 FROM posting wish CROSS JOIN request gift ON gift.ticket = wish.claim"       \
    " WHERE wish.source = r.ticket AND wish.ended_at = 0 AND gift.state IN('done', 'confirmed'))"

/* True while the resident still waits, even if the request was merged. REQUEST_HAS_OPEN_STATE
 * always gives the same result, but the partial indexes need this condition, and request_listed
 * needs REQUEST_HAS_OPEN_STATE. */
#define REQUEST_IS_AWAITED "r.closed_at IS NULL"
/* True if the request is open work for staff. */
#define REQUEST_IS_OPEN "(" REQUEST_IS_AWAITED " AND " REQUEST_IS_UNMERGED ")"
#define REQUEST_HAS_OPEN_STATE "r.state IN('filed', 'taken', 'working', 'provisional')"
#define REQUEST_IS_OPEN_AT(at) "(" REQUEST_IS_AWAITED " OR r.closed_at > " at ")"
#define REQUEST_IS_COMPLETED "r.state IN('done', 'confirmed')"
#define REQUEST_IS_GIVEN_UP "r.state IN('refused', 'withdrawn')"
#define REQUEST_HAS_SETTLED_STATE "r.state IN('done', 'confirmed', 'refused', 'withdrawn')"
#define REQUEST_IS_CURRENT "(" REQUEST_HAS_OPEN_STATE " OR r.state = 'done')"

/* True for an open merged duplicate whose lead request has an outside party's job. A kiosk is not
 * told the lead's ticket number, so it marks such a request as merged into itself. */
#define MERGED_FOLLOWS_JOB                                                                         \
    "(r.merged_into <> '' AND " REQUEST_IS_AWAITED " AND (r.merged_into = r.ticket"                \
    " OR EXISTS (SELECT 1 FROM job j WHERE j.ticket = r.merged_into AND j.is_current = 1)))"

#define REQUEST_IS_UNTAKEN "r.state IN('filed', 'provisional')"
#define REQUEST_IS_IN_HAND "r.state IN('taken', 'working')"
/* True if the request is open, and `owner` has taken it or was passed it. The owner may be an
 * outside office, and '' is nobody. A closed request keeps its last owner. */
#define REQUEST_IS_WITH(owner) "(" REQUEST_IS_OPEN " AND r.owner = " owner ")"

/* A request has three due times. r.due_at is the current deadline for settling it, which the
 * resident is told. The table request_promise keeps the original deadline, by which the on-time
 * rate is counted; that one moves only if staff contact the resident in time, as promised.
 * REQUEST_NEXT_DUE is the deadline shown to staff, which is earlier while a concern (a request with
 * public deadlines) waits for staff's first reply. */
#define REQUEST_NEXT_DUE                                                                           \
    "coalesce((SELECT c.answer_by FROM concern c WHERE c.op = r.op AND c.answered_at IS NULL"      \
    " AND " REQUEST_IS_OPEN " AND NOT EXISTS (SELECT 1 FROM content t WHERE t.kind = 'request'"    \
    " AND t.id = c.kind AND (t.body ->> 'in_public') IS NULL)), r.due_at)"
/* When the request was last reopened, or NULL if it never was. */
#define REQUEST_REOPENED_AT                                                                        \
    "(SELECT max(v.at) FROM ticket_event v WHERE v.ticket = r.ticket AND v.kind = 'reopen')"
#define REQUEST_BEGAN_AT "coalesce(" REQUEST_REOPENED_AT ", r.filed_at)"

#define REQUEST_IS_LATE(due_at, at) "(" due_at " BETWEEN 1 AND " at " - 1)"
#define REQUEST_IS_OVERDUE(due_at, now) "(" REQUEST_IS_OPEN " AND " REQUEST_IS_LATE(due_at, now) ")"

#endif
