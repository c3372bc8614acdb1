#include "core/migrations/migrations.h"

/* features/emergency/life.h: the request that has raised an alarm. */
const char format_36_danger[] =
    "ALTER TABLE alarm ADD COLUMN ticket TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE alarm ADD COLUMN is_discreet INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX alarm_ticket ON alarm(ticket) WHERE ticket <> '';"
    /* A danger that is open now gets its alarm before its old ladder goes on. */
    "INSERT INTO due(kind, key, at) SELECT 'life_upgrade', '', 1"
    " WHERE EXISTS (SELECT 1 FROM request WHERE closed_at IS NULL);";
