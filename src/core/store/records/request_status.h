/* Reads a request's status (core/domain/passed.h) from its row, and carries it in JSON. */
#ifndef CORE_STORE_RECORDS_REQUEST_STATUS_H
#define CORE_STORE_RECORDS_REQUEST_STATUS_H

#include "core/domain/passed.h"
#include "core/domain/request_sql.h"
#include "core/store/body.h"
#include "lib/db/db.h"

struct store;

#define REQUEST_STATUS_COLUMNS                                                                                     \
    "r.state, r.passed, r.owner, r.kind, r.is_referred, r.rating, " REQUEST_IS_WORK                                \
    ", (SELECT count(*) FROM sighting seen WHERE seen.ticket = r.ticket),"                                         \
    " CASE WHEN r.state = 'refused' AND " REQUEST_IS_CLAIM " THEN (SELECT count(*) FROM op filed"                  \
    " WHERE filed.n = r.op AND filed.code = 'accepted' AND (filed.body ->> 'posting') <> '')"                      \
    " ELSE 0 END, r.is_confirmation_noted, r.is_rating_noted,"                                                     \
    " CASE WHEN r.state = 'filed' AND r.owner <> '' THEN (SELECT count(*) FROM member who"                         \
    " WHERE who.id = r.owner AND (SELECT step.kind FROM ticket_event step WHERE step.ticket = r.ticket"            \
    " AND step.kind IN('transfer', 'hand_over', 'merge', 'reopen', 'carried_on') ORDER BY step.turn DESC LIMIT 1)" \
    " IN('transfer', 'hand_over', 'merge')) ELSE 0 END,"                                                           \
    " r.role, CASE WHEN " REQUEST_IS_IN_HAND " THEN CAST(" REQUEST_HAS_GIFT                                        \
    " AS INTEGER) ELSE 0 END"
/* Reads a request's status from a query row that has the status columns of `request r`, from the
 * column `first` on. is_claim_over is set only for a refused offer to fulfil a wish (a claim),
 * whose state is displayed differently. */
struct request_status request_status_read(struct store *store, struct query *row, int first);
/* Appends the status to a JSON object, as "state" and the other fields that are set. is_rated is
 * not written, because the caller's member "rating" implies it, unless staff have noted the
 * rating. */
void request_status_put(const struct request_status *status, struct buf *out);
struct request_status request_status_parse(const struct json_t *object);

#endif
