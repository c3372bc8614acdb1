#include "core/migrations/migrations.h"

/* core/content/catalogue/timetable.h */
const char format_40_timelines[] =
    "CREATE TABLE timeline("
    "  name TEXT PRIMARY KEY," /* KIND/ID */
    "  station TEXT NOT NULL,"
    "  over_at INTEGER NOT NULL," /* when the object left the content for good, or 0 */
    "  body TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    /* A hub looks at the publications that are planned already. */
    "INSERT INTO due(kind, key, at) SELECT 'timelines', '', 1"
    " WHERE EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub')"
    " AND EXISTS (SELECT 1 FROM publication"
    "  WHERE state = 'planned' OR (state = 'in_force' AND ends_at <> 0));";
