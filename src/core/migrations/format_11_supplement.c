#include "core/migrations/migrations.h"

const char format_11_supplement[] =
    /* Hub: 补录, amounts that passed no terminal (features/stats/manual_entry/supplement.h). Of a
       flow they add to what the log knows; of a stock they are what was so on last_day. */
    "CREATE TABLE supplement("
    "  id TEXT PRIMARY KEY," /* of its op, hexadecimal */
    "  station TEXT NOT NULL,"
    "  figure TEXT NOT NULL,"
    "  grid TEXT NOT NULL," /* '': it is not said in which; of a stock: the whole station */
    "  first_day INTEGER NOT NULL,"
    "  last_day INTEGER NOT NULL,"
    "  n INTEGER NOT NULL,"  /* as in struct amount (features/stats/indicators/count.h) */
    "  words TEXT NOT NULL," /* where it comes from */
    "  is_imported INTEGER NOT NULL,"
    "  batch TEXT NOT NULL DEFAULT ''," /* the import that brought it */
    "  by TEXT NOT NULL,"
    "  at INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX supplement_day ON supplement(station, last_day);"
    "CREATE INDEX supplement_figure ON supplement(station, figure, last_day);"
    "CREATE INDEX supplement_batch ON supplement(station, batch, last_day);"

    /* Of an event that came in an office's table: what it was called there, and its grid. */
    "ALTER TABLE recap ADD COLUMN title TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE recap ADD COLUMN grid TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE recap ADD COLUMN is_imported INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE recap ADD COLUMN batch TEXT NOT NULL DEFAULT '';"
    "CREATE INDEX recap_batch ON recap(station, batch, day);"

    /* Hub: who imported a table, and when. */
    "CREATE TABLE import_batch("
    "  station TEXT NOT NULL,"
    "  batch TEXT NOT NULL,"
    "  by TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  PRIMARY KEY(station, batch)"
    ") STRICT, WITHOUT ROWID;";
