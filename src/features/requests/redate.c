/* A request that was filed while the hub's clock was ahead is dated in the future, and would not
 * become overdue in time. When the clock is set back, this logged operation corrects its dates:
 *
 *   redate   {"ticket": NUMBER, "shift": seconds to move its past times back, "due_at": TIME} */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/working_time.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "features/requests/attachments.h"

#define DUE_REDATE "redate"
/* SQL that corrects a time column written while the clock was ahead. A time later than ?3, the time
 * of the correction, is moved back by ?2 seconds and capped at ?3. */
#define MOVED_BACK(column)                                                                         \
    column " = CASE WHEN " column " <= ?3 THEN " column " WHEN " column " - ?2 > ?3 THEN ?3"       \
           " ELSE " column " - ?2 END"

constexpr int AHEAD_S = DAY_S;
constexpr int ROUND_MAX = 100;

/* After the hub's clock is set back, schedules a job to correct the requests dated in the future.
 * The job's key is the clock's error in seconds, estimated as if the last operation under the wrong
 * clock had just happened. That underestimates it, so no request falls due too early. */
static void plan(struct store *store, const char *kind, instant now)
{
    char shift[CONTENT_ID_SIZE];
    db_run(store->db, "DELETE FROM due WHERE kind = ?1", "s", kind);
    if (db_int(store->db, 0, "SELECT 1 FROM request WHERE filed_at > ?1 LIMIT 1", "i",
               now + AHEAD_S) != 0) {
        instant last = db_int(
            store->db, now, "SELECT judged_at FROM op WHERE judged_at > ?1 ORDER BY n DESC LIMIT 1",
            "i", now + AHEAD_S);
        (void)snprintf(shift, sizeof shift, "%" PRId64, last - now);
        due_set(store, kind, shift, now);
    }
}

/* Returns the due time of a request that was filed while the clock was `shift` seconds ahead. The
 * original time limit is counted anew from the corrected filing time, because other working days
 * follow that date. A due time that staff have set since is only moved back by `shift`. */
static instant find_due(struct store *store, struct query *row, int64_t shift, instant now)
{
    enum { TICKET, FILED_AT, DUE_AT, PROMISED_AT, STATION, KIND, URGENCY, FORMER };
    SCOPED_ARENA arena = {};
    const struct catalogue *catalogue = store_catalogue_locked(store);
    const struct station *station = catalogue_find_station(catalogue, query_text(row, STATION));
    const struct urgency *urgency =
        promised_read(catalogue_find_request(catalogue, query_text(row, KIND)),
                      query_text(row, URGENCY), query_text(row, FORMER), &arena);
    instant filed_at = query_int(row, FILED_AT) - shift, due_at = query_int(row, DUE_AT);
    if (due_at != 0 && due_at == query_int(row, PROMISED_AT) && urgency != nullptr &&
        station != nullptr) {
        due_at = catalogue_due(catalogue, station, &urgency->term, filed_at < now ? filed_at : now);
    } else if (due_at >= query_int(row, FILED_AT)) {
        due_at -= shift;
    }
    return due_at;
}

static void run(struct store *store, const struct due_row *due, instant now)
{
    char ticket[TICKET_SIZE] = "", body[128];
    int64_t shift = strtoll(due->key, nullptr, 10);
    for (int i = 0; i < ROUND_MAX; i++) {
        struct query *row = db_query(
            store->db,
            "SELECT r.ticket, r.filed_at, r.due_at, (SELECT p.due_at FROM request_promise p"
            " WHERE p.op = r.op), (SELECT k.station FROM kiosk k WHERE k.id = r.kiosk), r.kind,"
            " r.urgency, " PROMISED_URGENCY " FROM request r WHERE r.filed_at > ?1"
            " AND r.ticket > ?2 ORDER BY r.ticket LIMIT 1",
            "is", now + AHEAD_S, ticket);
        if (!query_next(row)) {
            db_run(store->db, "DELETE FROM due WHERE kind = ?1", "s", due->kind);
            return;
        }
        (void)str_copy(ticket, sizeof ticket, query_text(row, 0));
        (void)snprintf(body, sizeof body,
                       "{\"ticket\":\"%s\",\"shift\":%" PRId64 ",\"due_at\":%" PRId64 "}", ticket,
                       shift, find_due(store, row, shift, now));
        query_end(row);
        due_submit(store, OP_REDATE, ticket, due->at, body, now);
    }
}

static void judge(struct application *a)
{
    verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
}

#define OF_TICKET " op = (SELECT op FROM request WHERE ticket = ?1)"

static void apply(struct application *a)
{
    struct db *db = a->store->db;
    const char *ticket = a->body.ticket;
    int64_t shift = row_int(a->body.json, "shift"), due_at = row_int(a->body.json, "due_at");
    db_run(db,
           "UPDATE request_promise SET due_at = CASE WHEN due_at = (SELECT r.due_at FROM request r"
           " WHERE r.ticket = ?1) THEN ?3 ELSE due_at - ?2 END WHERE due_at > ?2 AND" OF_TICKET,
           "sii", ticket, shift, due_at);
    db_run(db,
           "UPDATE request SET due_at = ?4, " MOVED_BACK("filed_at") ", " MOVED_BACK(
               "closed_at") " WHERE ticket = ?1",
           "siii", ticket, shift, a->judged_at, due_at);
    db_run(db, "UPDATE ticket_event SET " MOVED_BACK("at") " WHERE ticket = ?1", "sii", ticket,
           shift, a->judged_at);
    db_run(
        db,
        "UPDATE concern SET answer_by = answer_by - ?2, settle_by = settle_by - ?2 WHERE" OF_TICKET,
        "si", ticket, shift);
    db_run(db,
           "UPDATE envelope SET erase_at = erase_days * 86400 + (SELECT closed_at FROM request"
           " WHERE ticket = ?1) WHERE box IS NOT NULL AND erase_at IS NOT NULL AND" OF_TICKET,
           "s", ticket);
    request_attachments_schedule(a->store, ticket);
    feed_mark_ticket(a->store, ticket);
}

static const struct op_row ops[] = {{OP_REDATE, BY_HUB, "ticket", judge, apply}, {0}};
static const struct due_kind due[] = {{DUE_REDATE, run, plan}, {0}};
const struct mechanism mechanism_redate = {.ops = ops, .due = due};
