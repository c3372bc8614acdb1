#include "core/migrations/migrations.h"

/* features/emergency/life.h: the request that has raised an alarm. */
const char format_36_danger[] =
    "ALTER TABLE alarm ADD COLUMN ticket TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE alarm ADD COLUMN is_discreet INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX alarm_ticket ON alarm(ticket) WHERE ticket <> '';";
