/* SQL about the rows `job j` and `request r`. features/jobs/job.h says the same in C. */
#ifndef FEATURES_JOBS_JOB_SQL_H
#define FEATURES_JOBS_JOB_SQL_H

/* Use it after JOIN or LEFT JOIN. A request that has a current job is open. */
#define JOB_OF_REQUEST "job j ON j.ticket = r.ticket AND j.is_current = 1"

/* From this time on, a current job needs its responsible member. */
#define JOB_BACK_AT                                                                                \
    "CASE WHEN j.state IN('declined', 'stopped') THEN j.ended_at"                                  \
    " WHEN j.state = 'finished' THEN j.finished_at"                                                \
    " WHEN j.state = 'passed' THEN j.answer_by"                                                    \
    " WHEN j.comes_at BETWEEN 1 AND r.due_at THEN j.comes_at + 1 ELSE r.due_at + 1 END"
/* This one needs only `request r`. */
#define JOB_IS_BACK(now)                                                                           \
    "EXISTS (SELECT 1 FROM job j WHERE j.ticket = r.ticket AND j.is_current = 1"                   \
    " AND " JOB_BACK_AT " <= " now ")"

#endif
