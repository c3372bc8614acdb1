#include "core/migrations/migrations.h"

const char format_57_use[] =
    /* The daily totals that kiosks have reported (features/kiosk_use/use.h). */
    "CREATE TABLE use_count("
    "  kiosk TEXT NOT NULL,"
    "  what TEXT NOT NULL,"
    "  day INTEGER NOT NULL,"
    "  report INTEGER NOT NULL,"
    "  item TEXT NOT NULL,"
    "  n INTEGER NOT NULL,"
    "  PRIMARY KEY(kiosk, what, day, report, item)"
    ") STRICT, WITHOUT ROWID;"
    /* A kiosk's own totals, until their day is over and they become an op. */
    "CREATE TABLE use_open("
    "  day INTEGER NOT NULL,"
    "  what TEXT NOT NULL,"
    "  item TEXT NOT NULL,"
    "  n INTEGER NOT NULL,"
    "  PRIMARY KEY(day, what, item)"
    ") STRICT, WITHOUT ROWID;";
