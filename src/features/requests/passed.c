#include "features/requests/passed.h"

#include "base/str.h"
#include "core/domain/rules_version.h"
#include "core/store/early_move.h"
#include "core/store/internal.h"

#define WITH_PARTY "state IN('passed', 'accepted', 'finished')"

static int64_t find_current(struct store *store, const char *ticket)
{
    return db_int(store->db, 0, "SELECT op FROM job WHERE ticket = ?1 AND is_current = 1 LIMIT 1",
                  "s", ticket);
}

void request_passed_update(struct store *store, const char *ticket)
{
    db_run(store->db,
           "UPDATE request SET passed = '', party_name = '', party_name_en = '',"
           " party_comes_at = 0 WHERE ticket = ?1",
           "s", ticket);
    db_run(store->db,
           "UPDATE request SET (passed, party_name, party_name_en, party_comes_at) ="
           " (SELECT j.state, j.name, j.name_en, j.comes_at FROM job j"
           "  WHERE j.ticket = ?1 AND j.is_current = 1 LIMIT 1)"
           " WHERE ticket = ?1 AND EXISTS"
           " (SELECT 1 FROM job j WHERE j.ticket = ?1 AND j.is_current = 1 AND j." WITH_PARTY ")",
           "s", ticket);
}

void request_passed_add_step(struct application *a, int64_t job, instant until, const char *note)
{
    db_run(a->store->db,
           "INSERT INTO job_step(op, job, kind, at, until_at, member, note)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7) ON CONFLICT DO NOTHING",
           "iisiiss", a->n, job, op_kind_word(a->kind), a->judged_at, until, a->body.by, note);
}

void request_passed_end(struct application *a, const char *ticket, const char *state)
{
    int64_t job = find_current(a->store, ticket);
    if (job == 0) {
        return;
    }
    db_run(a->store->db, "UPDATE job SET state = ?2, ended_at = ?3 WHERE op = ?1 AND " WITH_PARTY,
           "isi", job, state, a->judged_at);
    db_run(a->store->db, "UPDATE job SET is_current = 0 WHERE op = ?1", "i", job);
    request_passed_add_step(a, job, 0, "");
    request_passed_update(a->store, ticket);
}

instant request_passed_find_finish(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT finished_at FROM job WHERE ticket = ?1 AND is_current = 1"
                  " AND state = 'finished' LIMIT 1",
                  "s", ticket);
}

/* Adds the `done` event, ordered in the ticket's history right after the party's report of
 * finishing. No other op is ever held back behind that report, so the positions (`turn`) after it
 * are free. */
void request_passed_add_done(struct application *a)
{
    struct application then = *a;
    then.judged_at = request_passed_find_finish(a->store, a->body.ticket);
    then.turn = TURN_STEP / 2 + db_int(a->store->db, 0,
                                       "SELECT max(turn) FROM ticket_event WHERE ticket = ?1"
                                       " AND kind = ?2",
                                       "ss", a->body.ticket, JOB_EVENT_FINISHED);
    ticket_event_add(&then, a->body.ticket, op_kind_word(OP_DONE), "");
}

/* Gives the job back to the outside party, and hides the party's photos from the resident's page
 * because they no longer show the result. */
void request_passed_dispute(struct application *a)
{
    int64_t job = find_current(a->store, a->body.ticket);
    db_run(a->store->db,
           "UPDATE request_photo SET is_shown = 0 WHERE ticket = ?1"
           " AND step = (SELECT finish_op FROM job WHERE op = ?2)",
           "si", a->body.ticket, job);
    db_run(a->store->db,
           "UPDATE job SET state = 'passed', disputes = disputes + 1, answer_by = ?2,"
           " comes_at = 0, finished_at = 0, note = '' WHERE op = ?1",
           "ii", job, a->judged_at);
    /* The party has been there, so an agreed visit that has begun is over. */
    if (a->verdict.concerns_others) {
        db_run(a->store->db,
               "UPDATE request SET agreed_at = 0, agreed_until = 0, door_word = ''"
               " WHERE ticket = ?1 AND agreed_at <= ?2",
               "si", a->body.ticket, a->judged_at);
    }
    request_passed_add_step(a, job, 0, "");
    request_passed_update(a->store, a->body.ticket);
    ticket_event_add(a, a->body.ticket, JOB_EVENT_NOT_MENDED, a->body.note);
}

#define IS_RESULT "ticket = ?1 AND state = 'confirmed' AND reopened_at = 0"

void request_passed_follow(struct application *a, enum request_state to)
{
    const char *ticket = a->body.ticket;
    const char *owner = "";
    if (a->kind == OP_TAKE) {
        owner = a->body.by;
    } else if (a->kind == OP_TRANSFER) {
        owner = a->body.to;
    }
    /* Staff completed the request without a report from the party, so mark its job as finished. */
    if (a->kind == OP_DONE && a->verdict.concerns_others) {
        db_run(a->store->db,
               "UPDATE job SET state = 'finished', finished_at = ?2, finish_op = 0"
               " WHERE ticket = ?1 AND is_current = 1 AND state = 'accepted'",
               "si", ticket, a->judged_at);
    }
    if (!request_is_open(to)) {
        bool is_confirmed =
            request_is_completed(to) && request_passed_find_finish(a->store, ticket) != 0;
        request_passed_end(a, ticket, is_confirmed ? "confirmed" : "ended");
    } else if (passed_measure_system(owner) > 0) {
        request_passed_end(a, ticket, "recalled");
    }
    if (a->body.rating > 0) {
        db_run(a->store->db, "UPDATE job SET rating = ?2 WHERE " IS_RESULT, "si", ticket,
               (int64_t)a->body.rating);
    }
    if (a->kind == OP_REOPEN || a->kind == OP_REDO) {
        db_run(a->store->db, "UPDATE job SET reopened_at = ?2 WHERE " IS_RESULT, "si", ticket,
               a->judged_at);
        db_run(a->store->db, "UPDATE request SET is_referred = 0 WHERE ticket = ?1", "s", ticket);
    } else if (a->kind == OP_REFUSE && row_int(a->body.json, "referred") == 1) {
        db_run(a->store->db, "UPDATE request SET is_referred = 1 WHERE ticket = ?1", "s", ticket);
    }
}

bool request_passed_set_aside(struct application *a)
{
    if (a->store->is_rebuilding) {
        return a->verdict.rules >= RULES_GROUP_JOBS;
    }
    a->verdict.rules = RULES_LATEST;
    staff_add(a, "excess", a->body.ticket, op_kind_word(a->kind));
    return true;
}

bool request_passed_is_bypassed(const struct application *a)
{
    bool ends_job = request_move_ends_job(a->kind) ||
                    (a->kind == OP_TAKE && passed_measure_system(a->body.by) > 0);
    return ends_job && db_int(a->store->db, 0,
                              "SELECT 1 FROM request r JOIN job j ON j.ticket = r.merged_into"
                              " AND j.is_current = 1 WHERE r.ticket = ?1 LIMIT 1",
                              "s", a->body.ticket) != 0;
}
