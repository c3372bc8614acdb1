#include "core/migrations/migrations.h"

/* features/booking/party.h: how many of a party came, which ones, and when that was said. */
const char format_39_party[] =
    "ALTER TABLE booking ADD COLUMN came INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE booking ADD COLUMN came_which INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE booking ADD COLUMN came_at INTEGER NOT NULL DEFAULT 0;";
