#include "core/migrations/migrations.h"

/* Hub: features/rota/past.h. */
const char format_38_rota[] =
    "CREATE TABLE rota_version("
    "  station TEXT NOT NULL,"
    "  since INTEGER NOT NULL,"
    "  duties TEXT NOT NULL," /* a JSON array */
    "  PRIMARY KEY(station, since)"
    ") STRICT;"
    /* The rota that is in force at the upgrade becomes the first version. */
    "INSERT INTO due(kind, key, at) SELECT 'rota_upgrade', '', 1"
    " WHERE EXISTS (SELECT 1 FROM content WHERE kind = 'duty');";
