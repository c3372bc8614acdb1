#include "core/migrations/migrations.h"

const char format_55_slips[] =
    /* The same for all dates of a slip (core/staff/slip_code.h). */
    "ALTER TABLE ticket ADD COLUMN voided_at INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX ticket_voided ON ticket(number) WHERE voided_at <> 0;";
