#include "core/migrations/migrations.h"

/* features/emergency/alarm.h describes these columns, and alarm_names.h the table. */
const char format_13_alarm_links[] =
    "ALTER TABLE alarm ADD COLUMN is_by_link INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE alarm ADD COLUMN link_at INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE alarm ADD COLUMN link_by TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE alarm ADD COLUMN lapsed_at INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE alarm ADD COLUMN confirmed_by TEXT NOT NULL DEFAULT '';"
    "CREATE TABLE alarm_name(member TEXT PRIMARY KEY, name TEXT NOT NULL);";
