#include "features/requests/undo_close.h"

#include "base/scope.h"
#include "core/domain/request_sql.h"
#include "core/staff/right.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "features/requests/attachments.h"
#include "features/requests/passed.h"
#include "features/riders/sighting.h"

/* Returns the sequence number (`turn`) of the request's latest closing event, or 0. */
static int64_t find_closing(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT max(turn) FROM ticket_event WHERE ticket = ?1"
                  " AND kind IN('done', 'refuse')",
                  "s", ticket);
}

bool undo_close_is_possible(struct store *store, const char *ticket, instant now)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r CROSS JOIN op o ON o.n = ?2 WHERE r.ticket = ?1"
                  " AND r.role IN('resident', 'finding') AND NOT " REQUEST_IS_AWAITED
                  " AND r.state <> 'withdrawn' AND o.kind IN('done', 'refuse')"
                  " AND o.turn = ?3 AND o.judged_at > ?4"
                  " AND NOT EXISTS (SELECT 1 FROM ticket_event e WHERE e.ticket IN " MERGED_TICKETS
                  "  AND e.turn > ?3 AND e.kind IN('confirm', 'rate', 'follow_up'))"
                  " AND NOT EXISTS (SELECT 1 FROM posting w WHERE w.source = r.ticket)"
                  " AND NOT EXISTS (SELECT 1 FROM concern c WHERE c.op = r.op)",
                  "siii", ticket, find_closing(store, ticket) / TURN_STEP,
                  find_closing(store, ticket), now - DAY_S) != 0 &&
           apply_find_veto(store, OP_REDO, ticket) == REASON_NONE;
}

bool undo_close_is_op(const struct application *a)
{
    return a->kind == OP_REDO && row_int(a->body.json, UNDO_CLOSE_MEMBER) == 1;
}

static enum reason find_objection(struct application *a)
{
    if (!ticket_is_known(a->store, a->body.ticket)) {
        return REASON_UNKNOWN_TICKET;
    }
    if (!right_holds(a, RIGHT_SETTLE, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    return undo_close_is_possible(a->store, a->body.ticket, a->judged_at) ? REASON_NONE
                                                                          : REASON_NOT_ALLOWED_NOW;
}

void undo_close_judge(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

/* Gives the outside party back the job that the closing op ended. If `done` finished the job
 * without the party's report (finish_op is 0), the job does not stay finished. */
static void revive_job(struct application *a, int64_t closing_op)
{
    struct db *db = a->store->db;
    db_run(db,
           "UPDATE job SET is_current = 1,"
           " ended_at = CASE WHEN state IN('ended', 'confirmed') THEN 0 ELSE ended_at END,"
           " finished_at = CASE finish_op WHEN 0 THEN 0 ELSE finished_at END,"
           " state = CASE WHEN state NOT IN('ended', 'confirmed') THEN state"
           "  WHEN finish_op <> 0 AND finished_at <> 0 THEN 'finished'"
           "  WHEN state = 'confirmed' OR (accepted_at <> 0 AND disputes = 0) THEN 'accepted'"
           "  ELSE 'passed' END WHERE op = (SELECT job FROM job_step WHERE op = ?1)",
           "i", closing_op);
    db_run(db, "DELETE FROM job_step WHERE op = ?1", "i", closing_op);
}

static void open_again(struct application *a, const char *ticket, int64_t closing)
{
    struct db *db = a->store->db;
    counted_changes_mark_request(a->store, ticket);
    db_run(db, "DELETE FROM ticket_event WHERE ticket = ?1 AND turn = ?2", "si", ticket, closing);
    db_run(db,
           "UPDATE request SET closed_at = NULL, is_referred = 0,"
           " owner = CASE owner WHEN '' THEN ?2 ELSE owner END,"
           " state = CASE WHEN (SELECT e.kind FROM ticket_event e WHERE e.ticket = ?1"
           "  AND e.kind IN('take', 'work', 'transfer', 'reopen') ORDER BY e.turn DESC LIMIT 1)"
           "  = 'work' THEN 'working' ELSE 'taken' END WHERE ticket = ?1",
           "ss", ticket, a->body.by);
    db_run(db,
           "UPDATE envelope SET erase_at = NULL"
           " WHERE op = (SELECT op FROM request WHERE ticket = ?1)",
           "s", ticket);
    request_passed_update(a->store, ticket);
    request_attachments_schedule(a->store, ticket);
    ticket_event_add(a, ticket, op_kind_word(OP_TAKE), a->body.note);
    sighting_mark_boards(a->store, ticket);
}

void undo_close_write(struct application *a)
{
    SCOPED_ARENA arena = {};
    int64_t closing = is_hub(a->store) ? find_closing(a->store, a->body.ticket) : 0;
    if (closing == 0) {
        return;
    }
    revive_job(a, closing / TURN_STEP);
    /* Each pass changes one ticket's event, which the next query then no longer finds. */
    for (;;) {
        struct query *row = db_query(a->store->db,
                                     "SELECT ticket FROM ticket_event WHERE turn = ?2"
                                     " AND ticket IN (" REQUEST_GROUP_TICKETS ")"
                                     " ORDER BY ticket LIMIT 1",
                                     "si", a->body.ticket, closing);
        const char *ticket = query_next(row) ? arena_strdup(&arena, query_text(row, 0)) : nullptr;
        query_end(row);
        if (ticket == nullptr || db_status(a->store->db) != OK) {
            break;
        }
        open_again(a, ticket, closing);
    }
    db_run(a->store->db,
           "UPDATE request AS r SET party_name = s.party_name, party_name_en = s.party_name_en,"
           " party_comes_at = s.party_comes_at,"
           " passed = CASE s.passed WHEN 'finished' THEN 'accepted' ELSE s.passed END"
           " FROM request s WHERE s.ticket = r.merged_into AND " REQUEST_IS_AWAITED
           " AND r.ticket IN (SELECT ticket FROM ticket_event WHERE turn = ?1)",
           "i", a->turn);
}
