#include "core/migrations/migrations.h"

const char format_12_jot_repair[] =
    /* Starts the repair in features/requests/jot_repair.h. It has no upper bound yet, because a
       restore replays the journal's ops after this migration. */
    "INSERT INTO meta(key, value) SELECT 'jot_repair_below', '9223372036854775807'"
    "  WHERE EXISTS (SELECT 1 FROM op WHERE kiosk = 'hub');";
