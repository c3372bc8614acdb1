#include "core/migrations/migrations.h"

/* Hub: the updates that it offers to kiosks. They are in no op, so a rebuild leaves them alone. */
const char format_19_updates[] =
    "CREATE TABLE update_offer("
    "  id TEXT PRIMARY KEY,"
    "  platform TEXT NOT NULL," /* such as bookworm-arm64 */
    "  version TEXT NOT NULL,"
    "  size INTEGER NOT NULL,"
    "  is_for_all INTEGER NOT NULL" /* 0: it is only for the kiosks in update_first */
    ") STRICT;"
    "CREATE UNIQUE INDEX update_offer_platform ON update_offer(platform, is_for_all);"
    "CREATE TABLE update_chunk("
    "  offer TEXT NOT NULL,"
    "  n INTEGER NOT NULL,"
    "  bytes BLOB NOT NULL,"
    "  PRIMARY KEY(offer, n)"
    ") STRICT;"
    "CREATE TABLE update_first("
    "  offer TEXT NOT NULL,"
    "  kiosk TEXT NOT NULL,"
    "  PRIMARY KEY(offer, kiosk)"
    ") STRICT;";
