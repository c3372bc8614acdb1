#include "core/migrations/migrations.h"

/* features/care/move.h. Only the hub has these rows. */
const char format_37_moves[] =
    "CREATE TABLE care_move("
    "  op INTEGER NOT NULL PRIMARY KEY, person TEXT NOT NULL, origin TEXT NOT NULL,"
    "  station TEXT NOT NULL, estate TEXT NOT NULL, consent TEXT NOT NULL, member TEXT NOT NULL,"
    "  asked_at INTEGER NOT NULL, state TEXT NOT NULL, why TEXT NOT NULL DEFAULT '',"
    "  answered_at INTEGER NOT NULL DEFAULT 0, new_person TEXT NOT NULL DEFAULT '') STRICT;"
    "CREATE INDEX care_move_person ON care_move(person, op);"
    "CREATE INDEX care_move_new_person ON care_move(new_person, op);"
    "CREATE INDEX care_move_state ON care_move(state, op);"
    "CREATE INDEX care_file_sealed ON care_file(sealed);";
