#include "core/migrations/migrations.h"

/* A publication keeps the changes that it could not make (features/publishing/leftover.h). Earlier
 * publications have no author's id, only a name. */
const char format_43_leftovers[] =
    "ALTER TABLE publication ADD COLUMN author TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE publication ADD COLUMN leftovers TEXT NOT NULL DEFAULT '[]';"
    "ALTER TABLE publication ADD COLUMN needs_attention INTEGER NOT NULL DEFAULT 0;";
