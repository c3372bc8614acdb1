#include "features/jobs/changes.h"

#include "core/domain/request_sql.h"
#include "core/store/internal.h"
#include "features/jobs/job_sql.h"
#include "features/requests/passed.h"

static const char *find_ticket(const struct application *a)
{
    return a->kind == OP_MERGE ? row_text(a->body.json, "into") : a->body.ticket;
}

/* Returns the op row of the outside party's current job for the request or its merged group, or
 * 0. */
static int64_t find_job(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT j.op FROM request r JOIN job j ON j.ticket = " MERGED_LEAD
                  " AND j.is_current = 1 WHERE r.ticket = ?1 LIMIT 1",
                  "s", find_ticket(a));
}

static bool may_change_terms(enum op_kind kind)
{
    return kind == OP_AGREE || kind == OP_DELAY || kind == OP_RECLASSIFY || kind == OP_MERGE ||
           kind == OP_WITHDRAW || kind == OP_CONTACT || kind == OP_DOOR_WORD;
}

/* Returns whether the outside party that has the job must be told of this op. Another resident's
 * merged request matters only if it brings an earlier due time, or its withdrawal cancels a
 * visit. */
static bool matters_to_party(struct application *a)
{
    struct db *db = a->store->db;
    if (a->kind == OP_CONTACT) {
        return row_int(a->body.json, "amends") != 0 &&
               db_int(db, 0, "SELECT 1 FROM request r WHERE ticket = ?1 AND " REQUEST_IS_UNMERGED,
                      "s", a->body.ticket) != 0;
    }
    if (a->kind == OP_MERGE) {
        return db_int(db, 0,
                      "SELECT 1 FROM request d JOIN request l ON l.ticket = ?2"
                      " WHERE d.ticket = ?1 AND d.due_at BETWEEN 1 AND l.due_at - 1",
                      "ss", a->body.ticket, find_ticket(a)) != 0;
    }
    return a->kind != OP_WITHDRAW ||
           db_int(db, 0, "SELECT agreed_until FROM request WHERE ticket = ?1", "s",
                  a->body.ticket) > a->judged_at;
}

void job_changes_mark(struct application *a)
{
    bool settles = a->kind == OP_DONE || a->kind == OP_REOPEN || a->kind == OP_REDO;
    if (is_hub(a->store) && (settles || may_change_terms(a->kind)) && find_job(a) != 0 &&
        matters_to_party(a)) {
        a->verdict.concerns_others = true;
    }
}

void job_changes_record(struct application *a)
{
    int64_t job = a->verdict.concerns_others && may_change_terms(a->kind) ? find_job(a) : 0;
    if (job == 0) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO job_step(op, job, kind, at, until_at, member, note)"
           " VALUES(?1, ?2, '" JOB_STEP_CHANGED "', ?3, 0, '', '') ON CONFLICT DO NOTHING",
           "iii", a->n, job, a->judged_at);
    if (a->kind == OP_AGREE) {
        /* Extends the job's due time to the end of the agreed visit, unless the job was late
         * already. */
        db_run(a->store->db,
               "UPDATE job SET due_at = ?3 WHERE op = ?1 AND due_at BETWEEN ?2 AND ?3", "iii", job,
               a->judged_at, row_int(a->body.json, "until"));
        /* The visit that staff agreed with the resident replaces the time that the outside party
         * had named. */
        db_run(a->store->db, "UPDATE job SET comes_at = 0 WHERE op = ?1 AND ticket = ?2", "is", job,
               a->body.ticket);
        if (db_changes(a->store->db) > 0) {
            request_passed_update(a->store, a->body.ticket);
        }
    }
}
