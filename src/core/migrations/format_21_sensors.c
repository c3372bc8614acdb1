#include "core/migrations/migrations.h"

const char format_21_sensors[] =
    /* 1: `at` is the report's own time. 0: it may be the time of the push instead. */
    "ALTER TABLE sensor_alarm ADD COLUMN is_own_time INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX sensor_task_ticket ON sensor_task(ticket);"

    /* Hub: the hashes of recent pushes that reported an alarm, and when each arrived. */
    "CREATE TABLE sensor_push(id TEXT NOT NULL PRIMARY KEY, at INTEGER NOT NULL) STRICT;"
    "CREATE INDEX sensor_push_at ON sensor_push(at);";
