#include "core/migrations/migrations.h"

/* Hub: the ops that have typed texts or belong to a record (core/store/envelopes/typed.h). */
const char format_26_texts[] =
    "CREATE TABLE typed_text("
    "  op INTEGER PRIMARY KEY,"
    "  record INTEGER NOT NULL," /* the op with whose envelope it is erased; 0: none */
    "  has_text INTEGER NOT NULL,"
    "  is_erased INTEGER NOT NULL,"
    "  look_at INTEGER" /* when it may be due, if the record has no envelope */
    ") STRICT;"
    "CREATE INDEX typed_text_record ON typed_text(record, op);"
    "CREATE INDEX typed_text_look ON typed_text(look_at) WHERE look_at IS NOT NULL;";
