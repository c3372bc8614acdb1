#include "core/migrations/migrations.h"

const char format_10_people[] =
    /* features/residents/people.h. Who it is stands in the envelope of `op`, which only the hub
       has. A terminal keeps in `told` what the hub said last, and in `own_op` its own op that
       changed the row since.
     */
    "CREATE TABLE resident("
    "  id TEXT PRIMARY KEY,"
    "  station TEXT NOT NULL,"
    "  number INTEGER NOT NULL,"
    "  estate TEXT NOT NULL,"
    "  building INTEGER NOT NULL,"
    "  household TEXT NOT NULL,"
    "  state TEXT NOT NULL,"
    "  state_at INTEGER NOT NULL,"
    "  version INTEGER NOT NULL,"
    "  op INTEGER NOT NULL,"
    "  told TEXT,"
    "  own_op INTEGER"
    ") STRICT;"
    "CREATE INDEX resident_number ON resident(station, number);"
    "CREATE INDEX resident_building ON resident(station, estate, building, number);"
    "CREATE INDEX resident_household ON resident(household);"
    /* What an office's table adds to a building of content. 0: not known; lift: 1 none, 2 one. */
    "CREATE TABLE building("
    "  estate TEXT NOT NULL,"
    "  number INTEGER NOT NULL,"
    "  station TEXT NOT NULL,"
    "  lift INTEGER NOT NULL,"
    "  floors INTEGER NOT NULL,"
    "  households INTEGER NOT NULL,"
    "  PRIMARY KEY(estate, number)"
    ") STRICT;";
