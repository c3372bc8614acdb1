/* SQL about the rows `job j` and `request r`. features/jobs/job.h says the same in C. */
#ifndef FEATURES_JOBS_JOB_SQL_H
#define FEATURES_JOBS_JOB_SQL_H

/* Joins a request to its current job; use it after JOIN or LEFT JOIN. A request that has a current
 * job is open. */
#define JOB_OF_REQUEST "job j ON j.ticket = r.ticket AND j.is_current = 1"

/* Kinds of job steps that have no op kind of the same name (features/jobs/changes.h). */
#define JOB_STEP_CHANGED "changed"
#define JOB_STEP_TOLD "job_told"

/* SQL for the op row of the latest change to an accepted job's terms if the outside party has yet
 * to learn of it, and otherwise NULL. */
#define JOB_UNTOLD_CHANGE                                                                          \
    "(SELECT c.op FROM job_step c WHERE j.state = 'accepted' AND c.kind = '" JOB_STEP_CHANGED "'"  \
    " AND c.op = (SELECT max(t.op) FROM job_step t WHERE t.job = j.op"                             \
    "  AND (t.kind IN('" JOB_STEP_CHANGED "', '" JOB_STEP_TOLD "')"                                \
    "   OR (t.kind = 'job_accept' AND t.member = '')))"                                            \
    " AND NOT EXISTS (SELECT 1 FROM notification m WHERE m.topic = 'job' AND m.ref = j.ticket"     \
    "  AND m.state = 'sent' AND m.key LIKE '%/changed.' || CAST(c.op AS TEXT)))"

/* SQL for the time from which an outside party's current job needs its responsible staff member
 * again. */
#define JOB_BACK_AT                                                                                \
    "CASE WHEN j.state IN('declined', 'stopped') THEN j.ended_at"                                  \
    " WHEN j.state = 'finished' THEN j.finished_at"                                                \
    " WHEN j.state = 'passed' THEN j.answer_by"                                                    \
    " WHEN j.comes_at BETWEEN 1 AND r.due_at THEN j.comes_at + 1"                                  \
    " WHEN j.comes_at = 0 AND r.agreed_until BETWEEN j.accepted_at AND r.due_at"                   \
    " THEN r.agreed_until + 1 ELSE r.due_at + 1 END"
/* True if the job's state was recorded under a clock that was ahead (job_find_return). */
#define JOB_IS_AHEAD(now)                                                                          \
    "(j.state <> 'accepted' AND CASE WHEN j.state = 'passed' AND j.disputes = 0 THEN j.passed_at"  \
    " ELSE " JOB_BACK_AT " END - 3600 > " now ")"
/* True if the request's current job needs its responsible member. This condition needs only
 * `request r`. */
#define JOB_IS_BACK(now)                                                                           \
    "EXISTS (SELECT 1 FROM job j WHERE j.ticket = r.ticket AND j.is_current = 1"                   \
    " AND (" JOB_BACK_AT " <= " now " OR " JOB_IS_AHEAD(now) " OR " JOB_UNTOLD_CHANGE              \
                                                             " IS NOT NULL))"

#endif
