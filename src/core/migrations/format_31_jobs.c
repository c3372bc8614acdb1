#include "core/migrations/migrations.h"

/* features/jobs/job.h. A time is 0 until it has happened. */
const char format_31_jobs[] =
    /* Hub. */
    "CREATE TABLE job("
    "  op INTEGER NOT NULL PRIMARY KEY, ticket TEXT NOT NULL,"
    "  party TEXT NOT NULL, name TEXT NOT NULL, name_en TEXT NOT NULL, desk TEXT NOT NULL,"
    "  state TEXT NOT NULL, is_current INTEGER NOT NULL,"
    "  passed_by TEXT NOT NULL, passed_at INTEGER NOT NULL, answer_by INTEGER NOT NULL,"
    "  due_at INTEGER NOT NULL," /* the request's, when it was passed on */
    "  words TEXT NOT NULL, photos TEXT NOT NULL, note TEXT NOT NULL DEFAULT '',"
    "  accepted_at INTEGER NOT NULL DEFAULT 0, comes_at INTEGER NOT NULL DEFAULT 0,"
    "  finished_at INTEGER NOT NULL DEFAULT 0, finish_op INTEGER NOT NULL DEFAULT 0,"
    "  ended_at INTEGER NOT NULL DEFAULT 0,"
    "  reminded_at INTEGER NOT NULL DEFAULT 0, reminders INTEGER NOT NULL DEFAULT 0,"
    "  disputes INTEGER NOT NULL DEFAULT 0,"
    /* These two are about a confirmed job. It keeps its rating when the request is reopened. */
    "  reopened_at INTEGER NOT NULL DEFAULT 0, rating INTEGER NOT NULL DEFAULT 0) STRICT;"
    "CREATE INDEX job_ticket ON job(ticket, op);"
    "CREATE INDEX job_current ON job(ticket) WHERE is_current = 1;"
    "CREATE INDEX job_passed ON job(passed_at);"
    "CREATE TABLE job_step("
    "  op INTEGER NOT NULL PRIMARY KEY, job INTEGER NOT NULL, kind TEXT NOT NULL,"
    "  at INTEGER NOT NULL, until_at INTEGER NOT NULL, member TEXT NOT NULL,"
    "  note TEXT NOT NULL) STRICT;"
    "CREATE INDEX job_step_job ON job_step(job, op);"

    /* Hub and kiosk: what the resident reads. `passed` is '', or the state of the job while a party
       has it. */
    "ALTER TABLE request ADD COLUMN passed TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE request ADD COLUMN party_name TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE request ADD COLUMN party_name_en TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE request ADD COLUMN party_comes_at INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE request ADD COLUMN is_referred INTEGER NOT NULL DEFAULT 0;";
