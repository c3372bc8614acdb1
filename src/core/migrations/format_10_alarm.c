#include "core/migrations/migrations.h"

const char format_10_alarm[] =
    /* features/emergency/alarm.h, by the op that raised it, hexadecimal. Times are 0 until that has
       happened; raised_at too, where a move of it came first. Replicated to its station and the
       neighbours.
     */
    "CREATE TABLE alarm("
    "  id TEXT PRIMARY KEY,"
    "  station TEXT NOT NULL,"
    "  kiosk TEXT NOT NULL,"
    "  kind TEXT NOT NULL," /* '': a visitor's */
    "  what_zh TEXT NOT NULL, what_en TEXT NOT NULL, where_zh TEXT NOT NULL, where_en TEXT NOT NULL,"
    "  raised_at INTEGER NOT NULL, raised_by TEXT NOT NULL, due_at INTEGER NOT NULL,"
    "  taken_at INTEGER NOT NULL, taken_by TEXT NOT NULL,"
    "  arrived_at INTEGER NOT NULL,"
    "  closed_at INTEGER NOT NULL, closed_by TEXT NOT NULL, result TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX alarm_closed ON alarm(closed_at);"

    /* features/emergency/response.h: the last word on each thing. Replicated to its station. */
    "CREATE TABLE response_word("
    "  station TEXT NOT NULL,"
    "  topic TEXT NOT NULL," /* the kind of op that says it */
    "  ref TEXT NOT NULL,"
    "  word TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  member TEXT NOT NULL,"
    "  PRIMARY KEY(station, topic, ref)"
    ") STRICT, WITHOUT ROWID;";
