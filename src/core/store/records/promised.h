/* What was promised for a request stays promised when the content changes. Hub and kiosks keep each
 * urgency that a change replaces, and a request is read with the one that its resident saw. */
#ifndef CORE_STORE_RECORDS_PROMISED_H
#define CORE_STORE_RECORDS_PROMISED_H

#include "core/content/catalogue/catalogue.h"
#include "core/domain/request_sql.h"
#include "core/store/store.h"

struct json_t;

/* SQL about `request r`: its urgency as JSON, or '' if the content still has it unchanged. A
 * reopening and a change of kind make a new promise by the content of their time. */
#define PROMISED_URGENCY                                                                           \
    "coalesce((SELECT f.body FROM former_urgency f WHERE f.form = r.kind AND f.id = r.urgency"     \
    " AND f.revision >= (SELECT revision FROM op WHERE n = r.op) AND NOT EXISTS"                   \
    " (SELECT 1 FROM ticket_event v WHERE v.ticket = r.ticket AND v.at >= f.ended_at"              \
    " AND v.kind IN('reopen', 'reclassify')) ORDER BY f.revision LIMIT 1), '')"
/* Returns the urgency `id` as promised, or NULL. `former` is that column, and `kind` is today's
 * form or NULL. Today's form still decides whether it is a danger to life. Pure. */
const struct urgency *promised_read(const struct request_kind *kind, const char *id,
                                    const char *former, struct arena *arena);

/* Keeps those of the urgencies `was` that the list `now` changes or lacks. Both may be NULL. */
void promised_keep(struct store *store, const char *form, const struct json_t *was,
                   const struct json_t *now, int64_t last_revision, instant ended_at);
/* Stores a row of the feed's table "former_urgency". */
void promised_merge(struct store *store, const char *key, const char *text,
                    const struct json_t *row);

/* SQL about `request r` and its `request_promise p`. A request that was put on a wall in time has
 * had its answer, so it is never late. */
#define PROMISED_IS_POSTED                                                                         \
    "EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket = r.ticket AND e.kind = 'posted'"         \
    " AND e.at <= p.due_at)"
/* The time by which `request r` is on time or late, or 0 if it is neither. Postponing, agreeing a
 * visit and reopening do not move it. */
#define PROMISED_DUE                                                                               \
    "coalesce((SELECT CASE WHEN " PROMISED_IS_POSTED " AND " REQUEST_IS_OPEN_AT(                   \
        "p.due_at") " THEN 0 ELSE p.due_at END FROM request_promise p WHERE p.op = r.op), r.due_at)"

#endif
