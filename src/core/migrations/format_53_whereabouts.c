#include "core/migrations/migrations.h"

const char format_53_whereabouts[] =
    /* features/care/whereabouts.h: what the entry says about where the resident is. */
    "ALTER TABLE care_entry ADD COLUMN says TEXT NOT NULL DEFAULT '';"
    /* The first day of an announced absence; 0: there is none. */
    "ALTER TABLE care_entry ADD COLUMN leaves_on INTEGER NOT NULL DEFAULT 0;";
