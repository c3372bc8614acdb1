/* Staff merge a duplicate into the request that leads.
 *
 *   merge  ticket by into
 *
 * The duplicate keeps its row, its kind, its answers, its photos, its consents and its envelope, so
 * each resident reads and loses only her own. The hub keeps the state, the owner and the due time
 * of a group alike: a move on any of its tickets moves them all. So every reader of a ticket
 * follows without knowing of groups, as kiosks of earlier releases do. Photos, agreed visits,
 * confirming and rating stay with their own ticket, and so do typed words unless they are for the
 * group.
 *
 * Only the lead is work for staff and is counted (core/domain/request_sql.h). If its resident
 * withdraws, the oldest duplicate leads. No resident is told another's number, because a number
 * lets its holder withdraw the request.
 *
 * A `join` (features/riders/sighting.h) is for somebody who has filed nothing, and has no slip. */
#ifndef FEATURES_DUPLICATES_MERGED_H
#define FEATURES_DUPLICATES_MERGED_H

#include "core/domain/request_sql.h"
#include "core/store/store.h"

struct application;
struct query;

/* An SQL condition: the row `request r` is the lead request or was merged into it. The last
 * condition lets the database use the partial index. */
#define MERGED_GROUP(lead)                                                                         \
    "r.op IN (SELECT g.op FROM request g WHERE g.ticket = " lead                                   \
    " UNION ALL SELECT g.op FROM request g WHERE g.merged_into = " lead                            \
    " AND g.merged_into <> '')"
#define MERGED_IS_IN_GROUP                                                                         \
    "(r.merged_into <> '' OR EXISTS (SELECT 1 FROM request g WHERE g.merged_into = r.ticket AND g.merged_into <> ''))"

/* A JSON key in the ops `done`, `refuse` and `reply`. If it is set, the residents of all the merged
 * requests may read the note that staff wrote in the op. */
#define MERGED_FOR_GROUP "for_group"

/* The event that a group's remaining requests get when the resident of the lead request has
 * withdrawn it. */
#define MERGED_EVENT_CARRIED_ON "carried_on"

/* At the hub: returns why the request cannot be merged into the request `into`, regardless of who
 * asks. If `into` is NULL, returns why it cannot be merged at all. */
enum reason merged_find_objection(struct store *store, const char *ticket, const char *into,
                                  instant now);
/* At the hub: returns whether an outside party's job for this group of merged requests ended
 * because the lead request was withdrawn, and staff have arranged nothing since. */
bool merged_has_lost_job(struct store *store, const char *ticket);
/* Adds this event to each open request of the merged group. Call it from an op's effect. */
void merged_tell_group(struct application *a, const char *lead, const char *kind, const char *note);
/* Returns a query of (ticket, kind of event) for the merged requests that the op changed, apart
 * from the one that the op names. Call it after the op's effect. */
struct query *merged_list_moved(struct application *a);

#endif
