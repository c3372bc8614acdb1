#include "core/migrations/migrations.h"

const char format_35_register[] =
    /* Hub: features/residents/listing.h. */
    "CREATE TABLE resident_block("
    "  station TEXT NOT NULL, estate TEXT NOT NULL, building INTEGER NOT NULL,"
    "  box BLOB," /* NULL: it has to be made */
    "  PRIMARY KEY(station, estate, building)"
    ") STRICT;"
    "CREATE INDEX resident_block_missing ON resident_block(station, estate, building)"
    " WHERE box IS NULL;"
    "INSERT INTO resident_block(station, estate, building)"
    " SELECT DISTINCT station, estate, building FROM resident"
    " WHERE NOT EXISTS (SELECT 1 FROM meta WHERE key = 'role' AND value = 'kiosk');"

    /* Hub: features/residents/merged.h. The last three columns are rows of ops: the two whose
     * envelopes held the entries before the merge, and the merge itself. */
    "CREATE TABLE resident_merged("
    "  id TEXT NOT NULL PRIMARY KEY, kept TEXT NOT NULL,"
    "  station TEXT NOT NULL, number INTEGER NOT NULL,"
    "  own_entry INTEGER NOT NULL, kept_entry INTEGER NOT NULL, op INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX resident_merged_kept ON resident_merged(kept);"
    "CREATE INDEX resident_merged_number ON resident_merged(station, number);"
    "CREATE TABLE resident_apart("
    "  person TEXT NOT NULL, other TEXT NOT NULL, PRIMARY KEY(person, other)"
    ") STRICT, WITHOUT ROWID;";
