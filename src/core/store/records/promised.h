/* Preserves the time limit that was promised for a request when the content changes later. Hub and
 * kiosks keep each urgency level (a form's time limit) that a change replaces, and a request is
 * shown and judged with the version that its resident saw. */
#ifndef CORE_STORE_RECORDS_PROMISED_H
#define CORE_STORE_RECORDS_PROMISED_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/request_sql.h"
#include "core/store/store.h"

/* This warning is off because statements built from these macros exceed the 4,095 characters that C
 * guarantees for a string. Neither gcc nor clang has such a limit. */
#pragma GCC diagnostic ignored "-Woverlength-strings"

struct json_t;

/* SQL about `request r`: the urgency that it was promised, as JSON, or '' if the content still has
 * it unchanged. Reopening a request or changing its kind makes a new promise, by the content of
 * that time. */
#define PROMISED_URGENCY                                                                           \
    "coalesce((SELECT f.body FROM former_urgency f WHERE f.form = r.kind AND f.id = r.urgency"     \
    " AND f.revision >= (SELECT revision FROM op WHERE n = r.op) AND NOT EXISTS"                   \
    " (SELECT 1 FROM ticket_event v WHERE v.ticket = r.ticket AND v.at >= f.ended_at"              \
    " AND v.kind IN('reopen', 'reclassify')) ORDER BY f.revision LIMIT 1), '')"
/* Returns the urgency level `id` with the time limit that was promised for a request, or NULL.
 * `former` is the value of PROMISED_URGENCY, and `kind` is today's form or NULL. Today's form still
 * decides whether the urgency means danger to life. The function is pure. */
const struct urgency *promised_read(const struct request_kind *kind, const char *id,
                                    const char *former, struct arena *arena);

/* Stores the urgency levels of a form's old list `was` that its new list `now` changes or lacks,
 * because earlier requests were promised their time limits. Both lists may be NULL. */
void promised_keep(struct store *store, const char *form, const struct json_t *was,
                   const struct json_t *now, int64_t last_revision, instant ended_at);
/* Stores a row of the feed's table "former_urgency". */
void promised_merge(struct store *store, const char *key, const char *text,
                    const struct json_t *row);

/* SQL about `request r` and its `request_promise p`: the request was put on a public wall before
 * its deadline. That counts as staff's response, so the request is never late. */
#define PROMISED_IS_POSTED                                                                         \
    "EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket AND e.kind = 'posted'"         \
    " AND e.at <= p.due_at)"
/* The deadline by which the on-time rate judges `request r`, or 0 if the rate does not count it.
 * Postponing, agreeing a visit and reopening do not move it. */
#define PROMISED_DUE                                                                               \
    "CASE WHEN " REQUEST_IS_CLAIM " OR NOT " REQUEST_IS_REPORTED " THEN 0 ELSE"                    \
    " coalesce((SELECT CASE WHEN " PROMISED_IS_POSTED " AND " REQUEST_IS_OPEN_AT(                  \
        "p.due_at") " THEN 0 ELSE p.due_at END FROM request_promise p WHERE p.op = r.op), r.due_at) END"

/* clang-format off */
/* SQL for the kind of ticket event by which staff meet this form's time limit without completing
 * the request. `terms.body` is the urgency level as JSON. The kind is 'work' if staff promise to
 * come, 'reply' if they promise to answer, and else `otherwise`. */
#define PROMISED_EVENT_OF(form, otherwise)                                                         \
    "CASE WHEN CAST(terms.body ->> 'arrival' AS INTEGER) <> 0 THEN 'work'"                         \
    " WHEN CAST(terms.body ->> 'reply' AS INTEGER) <> 0 OR EXISTS (SELECT 1 FROM content t"        \
    "  WHERE t.kind = 'request' AND t.id = " form                                                  \
    "  AND CAST(t.body ->> 'for_messages' AS INTEGER) <> 0) THEN 'reply' ELSE " otherwise " END"
#define PROMISED_TODAY(form, urgency)                                                              \
    "(SELECT u.value FROM content t, json_each(t.body ->> 'urgencies') AS u"                       \
    " WHERE t.kind IN('request', 'jot') AND t.id = " form " AND (u.value ->> 'id') = " urgency     \
    " LIMIT 1)"
/* SQL for the kind of ticket event, 'work' or 'reply', that meets the time limit of the present
 * form of `request r`, or '' if only completion does. */
#define PROMISED_EVENT                                                                             \
    "(SELECT " PROMISED_EVENT_OF("r.kind", "''") " FROM (SELECT coalesce(nullif("                  \
    PROMISED_URGENCY ", ''), " PROMISED_TODAY("r.kind", "r.urgency") ") AS body) AS terms)"

/* SQL about a `request g` and its filing `op fo`: the form and the urgency that were filed, and that
 * urgency as JSON if the content has changed it since. */
#define PROMISED_FILED_FORM "coalesce(nullif(g.first_kind, ''), g.kind)"
#define PROMISED_FILED_ID "coalesce(fo.body ->> 'urgency', g.urgency)"
#define PROMISED_FILED_URGENCY                                                                     \
    "(SELECT f.body FROM former_urgency f WHERE f.form = " PROMISED_FILED_FORM                     \
    " AND f.id = " PROMISED_FILED_ID " AND f.revision >= fo.revision ORDER BY f.revision LIMIT 1)"
/* True if the first due time of `request r` is the deadline of a work order in its merged group.
 * Only completing the request meets such a deadline (features/requests/work_order.h). */
#define PROMISED_BY_ORDER                                                                          \
    "EXISTS (SELECT 1 FROM request sent CROSS JOIN request_promise sp ON sp.op = sent.op"          \
    " WHERE sent.ticket IN " MERGED_TICKETS " AND sent.order_due <> 0 AND sp.due_at = sent.order_due)"
/* True if the ticket event `w` meets the first time limit promised for `request r`. That is the
 * limit from its filing, or from the filing in its merged group that was due first. Staff who
 * change the request's kind and then arrive on site have also kept a promise to get in touch. */
#define PROMISED_KEEPS_FIRST                                                                       \
    "w.kind = (SELECT " PROMISED_EVENT_OF("terms.form",                                            \
    "CASE WHEN CAST(terms.body ->> 'days_after_contact' AS INTEGER) > 0 AND EXISTS (SELECT 1"      \
    " FROM ticket_event c WHERE c.ticket = w.ticket AND c.kind = 'reclassify' AND c.turn < w.turn)"\
    " THEN 'work' ELSE '' END")                                                                    \
    " FROM (SELECT " PROMISED_FILED_FORM " AS form, coalesce(" PROMISED_FILED_URGENCY ", "         \
    PROMISED_TODAY(PROMISED_FILED_FORM, PROMISED_FILED_ID) ") AS body"                             \
    " FROM request g CROSS JOIN op fo ON fo.n = g.op WHERE g.ticket IN " MERGED_TICKETS            \
    " ORDER BY (fo.body ->> 'found') IS NOT NULL, CAST(fo.data ->> 'due_at' AS BIGINT) NULLS LAST,"\
    " g.op LIMIT 1) AS terms) AND NOT " PROMISED_BY_ORDER
/* The time of the first such event anywhere in the group, or NULL. It takes the place of the
 * completion in the comparison with PROMISED_DUE. All replies keep that promise or none does, so
 * only the earliest is tested. */
#define PROMISED_CAME_AT                                                                           \
    "(SELECT min(w.at) FROM (SELECT ticket, kind, turn, at FROM ticket_event"                      \
    " WHERE ticket IN " MERGED_TICKETS " AND kind = 'work' UNION ALL"                              \
    " SELECT * FROM (SELECT ticket, kind, turn, at FROM ticket_event"                              \
    " WHERE ticket IN " MERGED_TICKETS " AND kind = 'reply' ORDER BY at LIMIT 1) AS earliest"      \
    ") AS w WHERE " PROMISED_KEEPS_FIRST ")"

/* True if the request's due time is still the one first promised, and the request was never
 * reopened. */
#define PROMISED_IS_FIRST_LIMIT                                                                    \
    "(EXISTS (SELECT 1 FROM request_promise q WHERE q.op = r.op AND q.due_at = r.due_at)"          \
    " AND " REQUEST_REOPENED_AT " IS NULL)"
/* True if the ticket event `w` meets the request's present time limit. If a change of the request's
 * kind has set a new limit, only a later event counts. A problem that staff filed themselves with a
 * due day (a finding) meets it only by being completed. */
#define PROMISED_KEEPS_LIMIT                                                                       \
    "CASE WHEN " PROMISED_IS_FIRST_LIMIT " THEN w.kind = " PROMISED_EVENT                          \
    " AND NOT " PROMISED_BY_ORDER                                                                  \
    " OR " PROMISED_KEEPS_FIRST " ELSE w.kind = " PROMISED_EVENT                                   \
    " AND NOT EXISTS (SELECT 1 FROM ticket_event c WHERE c.ticket = r.ticket"                      \
    "  AND c.kind = 'reclassify' AND c.turn > w.turn)"                                             \
    " AND NOT EXISTS (SELECT 1 FROM op dated WHERE dated.n = r.op"                                 \
    "  AND CAST(dated.body ->> 'found' AS BIGINT) = r.due_at) END"
/* True if staff have come or answered as promised within the present time limit, so that the open
 * request is not overdue. An arrival counts for the whole merged group, but each resident is owed a
 * separate reply. features/tickets/request_lines.c says the same in C. */
#define PROMISED_HAS_COME                                                                          \
    "EXISTS (SELECT 1 FROM ticket_event w WHERE w.ticket IN " MERGED_TICKETS                       \
    " AND CASE WHEN (w.kind = 'work' OR w.kind = 'reply' AND w.ticket = r.ticket)"                 \
    " AND w.at <= r.due_at THEN " PROMISED_KEEPS_LIMIT                                             \
    " AND NOT EXISTS (SELECT 1 FROM ticket_event x WHERE x.ticket = r.ticket"                      \
    "  AND (x.kind IN('delay', 'agree') OR x.kind = 'reopen' AND x.turn > w.turn)"                 \
    "  AND NOT EXISTS (SELECT 1 FROM ticket_event y WHERE y.ticket = r.ticket"                     \
    "   AND y.kind = 'reopen' AND y.turn > x.turn)) ELSE FALSE END)"
/* clang-format on */

#endif
