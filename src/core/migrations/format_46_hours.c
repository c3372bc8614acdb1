#include "core/migrations/migrations.h"

/* Timelines now also have a station's hours and rota (core/content/catalogue/station_periods.h), so
 * a hub looks again at the publications that have yet to begin or end. */
const char format_46_hours[] =
    "INSERT INTO due(kind, key, at) SELECT 'timelines', '', 1"
    " WHERE EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub')"
    " AND EXISTS (SELECT 1 FROM publication"
    "  WHERE state = 'planned' OR (state = 'in_force' AND ends_at <> 0))"
    " AND NOT EXISTS (SELECT 1 FROM due WHERE kind = 'timelines' AND key = '');";
