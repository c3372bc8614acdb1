#include "core/migrations/migrations.h"

const char format_16_api[] =
    /* Hub: the keys of other systems (features/api_keys/api_key.h). */
    "CREATE TABLE api_key("
    "  id TEXT NOT NULL PRIMARY KEY,"
    "  hash TEXT NOT NULL,"
    "  name TEXT NOT NULL,"
    "  stations TEXT NOT NULL," /* '': all stations */
    "  rights TEXT NOT NULL,"
    "  added_at INTEGER NOT NULL,"
    "  revoked_at INTEGER NOT NULL" /* 0: it is in force */
    ") STRICT;"
    /* The API lists requests in the order of their last change (service/api/changes.h). */
    "CREATE INDEX ticket_event_turn ON ticket_event(turn);";
