#include "core/migrations/migrations.h"

const char format_12_import[] =
    /* Hub: the imports of a station (features/residents/import_log.h). Nothing here is personal. */
    "CREATE TABLE import_run("
    "  id TEXT PRIMARY KEY," /* of the op that began it, hexadecimal */
    "  station TEXT NOT NULL,"
    "  file TEXT NOT NULL,"    /* a short keyed hash that recognises the same file again */
    "  batch TEXT NOT NULL,"   /* of its events and figures; '': it has none */
    "  attempt TEXT NOT NULL," /* the op that began or last resumed it */
    "  by TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  state TEXT NOT NULL," /* open, partial, done, undoing or undone */
    "  total INTEGER NOT NULL,"
    "  done INTEGER NOT NULL DEFAULT 0,"
    "  last_op INTEGER NOT NULL," /* the latest op that belongs to it */
    "  last_at INTEGER NOT NULL,"
    "  last_number INTEGER NOT NULL DEFAULT 0," /* the highest number of a resident it removed */
    "  undone_by TEXT NOT NULL DEFAULT ''"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX import_run_attempt ON import_run(attempt);"
    "CREATE INDEX import_run_station ON import_run(station, at);"

    /* Hub: what each op of an import did, and what it replaced. */
    "CREATE TABLE import_row("
    "  op INTEGER PRIMARY KEY,"
    "  import TEXT NOT NULL,"
    "  kind TEXT NOT NULL,"       /* new, changed, building, event or amount */
    "  subject TEXT NOT NULL,"    /* a resident's id, ESTATE/NUMBER, an event, or '' */
    "  estate TEXT NOT NULL,"     /* '' of events and amounts */
    "  was_op INTEGER NOT NULL,"  /* the op with the resident's former envelope, or 0 */
    "  was TEXT NOT NULL,"        /* the former columns as JSON, or '' */
    "  is_used INTEGER NOT NULL," /* a later op was about the subject */
    "  state TEXT NOT NULL"       /* in, reverted or kept */
    ") STRICT;"
    "CREATE INDEX import_row_state ON import_row(import, state);"
    "CREATE INDEX import_row_subject ON import_row(subject);"

    /* Hub: features/residents/quick_copy.h. */
    "CREATE TABLE resident_copy("
    "  op INTEGER PRIMARY KEY,"
    "  box BLOB," /* NULL: it was erased with the envelope */
    "  home_mark INTEGER NOT NULL,"
    "  birth_mark INTEGER NOT NULL" /* 0: the day of birth is not known */
    ") STRICT;"
    "CREATE INDEX resident_op ON resident(op) WHERE op > 0;"
    "CREATE INDEX resident_ended ON resident(station, estate, building)"
    "  WHERE state IN('moved', 'died');";
