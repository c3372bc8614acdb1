#include "core/migrations/migrations.h"

const char format_20_portable[] =
    /* The former expression used a number as a condition, which only SQLite allows. */
    "DROP INDEX content_station;"
    "CREATE INDEX content_station ON content((" CONTENT_STATION_SQL "));"

    /* The order in which drafts were begun. PostgreSQL has no rowid to tell it. */
    "ALTER TABLE draft ADD COLUMN n INTEGER NOT NULL DEFAULT 0;"
    "UPDATE draft SET n = rowid;";
