#include "core/migrations/migrations.h"

const char format_13_escalation[] =
    /* features/escalation/reach.h. Both tables are replicated to their station. */
    "CREATE TABLE reach("
    "  key TEXT PRIMARY KEY," /* TOPIC/REF */
    "  state TEXT NOT NULL,"
    "  names_zh TEXT NOT NULL, names_en TEXT NOT NULL,"
    "  at INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX reach_at ON reach(at);"
    "CREATE TABLE reach_ways("
    "  station TEXT PRIMARY KEY,"
    "  is_always INTEGER NOT NULL, can_call INTEGER NOT NULL, can_text INTEGER NOT NULL,"
    "  members TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;";
