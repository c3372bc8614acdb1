#include "core/migrations/migrations.h"

const char format_12_corrections[] =
    /* Entries that staff have undone (features/corrections/correction.h), by the op that undid
       them. A kiosk keeps only its own, until the hub has answered. */
    "CREATE TABLE correction("
    "  op INTEGER PRIMARY KEY,"
    "  kind TEXT NOT NULL,"   /* of the entry's op: check_in, hand_out or present */
    "  target TEXT NOT NULL," /* a check-in's ticket; otherwise the op's id in hexadecimal */
    "  at INTEGER NOT NULL,"
    "  by TEXT NOT NULL,"
    /* ---- the entry as it was; made_op is 0 while this database has not received it ---- */
    "  made_op INTEGER NOT NULL DEFAULT 0,"
    "  made_at INTEGER NOT NULL DEFAULT 0,"
    "  station TEXT NOT NULL DEFAULT '',"
    "  item TEXT NOT NULL DEFAULT ''," /* the supply, the programme, or a rider's kiosk */
    "  number INTEGER NOT NULL DEFAULT 0,"
    "  n INTEGER NOT NULL DEFAULT 0"
    ") STRICT;"
    "CREATE INDEX correction_made ON correction(kind, made_at);"

    /* Hub: who read the phone number of a borrower (features/lending/overdue.h). */
    "CREATE TABLE loan_look("
    "  ticket TEXT NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  member TEXT NOT NULL,"
    "  at INTEGER NOT NULL,"
    "  PRIMARY KEY(ticket, op)"
    ") STRICT, WITHOUT ROWID;"

    /* Two repairs that the hub runs once: it tells the kiosks which items are on loan, and frees
       the requests that earlier releases left with colleagues who have gone. */
    "INSERT INTO due(kind, key, at) SELECT 'stock', '', 1"
    " WHERE EXISTS (SELECT 1 FROM feed WHERE tbl = 'stock');"
    "INSERT INTO due(kind, key, at) SELECT 'release', '', 1"
    " WHERE EXISTS (SELECT 1 FROM request WHERE closed_at IS NULL AND owner <> '')"
    " AND NOT EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'kiosk');";
