#include "core/migrations/migrations.h"

const char format_48_promises[] =
    /* core/store/records/promised.h: an urgency of a form as it was before it was changed or
       removed. */
    "CREATE TABLE former_urgency("
    " form TEXT NOT NULL,"
    " id TEXT NOT NULL,"
    " revision INTEGER NOT NULL," /* the last one that had it */
    " ended_at INTEGER NOT NULL,"
    " body TEXT NOT NULL,"
    " PRIMARY KEY(form, id, revision)) STRICT, WITHOUT ROWID;"
    "INSERT INTO due(kind, key, at) SELECT 'promises', '', 1"
    " WHERE EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'hub')"
    " AND EXISTS (SELECT 1 FROM content) ON CONFLICT DO NOTHING;";
