#include "core/migrations/migrations.h"

const char format_10_wall[] =
    /* features/wall/posting.h. Terminals have those of their station as the hub tells them. */
    "CREATE TABLE posting("
    "  id TEXT PRIMARY KEY," /* of the op that posted it, hexadecimal */
    "  station TEXT NOT NULL,"
    "  wall TEXT NOT NULL,"
    "  source TEXT NOT NULL,"         /* the ticket that proposed it, or '' */
    "  claim TEXT NOT NULL,"          /* the ticket that has claimed it, or '' */
    "  claim_until INTEGER NOT NULL," /* 0: no time runs */
    "  supporters INTEGER NOT NULL,"
    "  posted_at INTEGER NOT NULL,"
    "  ended_at INTEGER NOT NULL," /* 0: it goes on */
    "  is_removed INTEGER NOT NULL,"
    "  said TEXT NOT NULL" /* JSON: its public words, fund, photo and dated steps */
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX posting_wall ON posting(wall, ended_at);"
    "CREATE INDEX posting_source ON posting(source);"

    /* Hub: requests that answer a posting, as claims or opinions. */
    "CREATE TABLE posting_answer("
    "  ticket TEXT PRIMARY KEY,"
    "  posting TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX posting_answer_posting ON posting_answer(posting);"

    /* Supports and tapped opinions; a terminal has its own. */
    "CREATE TABLE posting_touch("
    "  op INTEGER PRIMARY KEY,"
    "  posting TEXT NOT NULL,"
    "  kiosk TEXT NOT NULL,"
    "  opinion TEXT NOT NULL," /* its id in content; '': a support */
    "  at INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX posting_touch_posting ON posting_touch(posting, kiosk, at);";
