#include "core/migrations/migrations.h"

const char format_15_search[] =
    /* Hub: the index of the staff's search (features/record_search/index.h). */
    "CREATE TABLE search_block("
    "  id INTEGER PRIMARY KEY,"
    "  until INTEGER NOT NULL," /* It is not searched after this time. */
    "  subjects TEXT NOT NULL," /* keys of search_subject, each between spaces */
    "  box BLOB"                /* NULL: it has to be made */
    ") STRICT;"
    "CREATE INDEX search_block_missing ON search_block(id) WHERE box IS NULL;"

    /* Hub: the content that the blocks were made with. */
    "CREATE TABLE search_subject("
    "  key TEXT PRIMARY KEY,"
    "  digest INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;";
