#include "core/migrations/migrations.h"

const char format_55_sensor_gaps[] =
    /* Hub: features/sensors/gap.h. Of an earlier outage it is known only that it took two hours. */
    "ALTER TABLE sensor_gap ADD COLUMN began_at INTEGER NOT NULL DEFAULT 0;"
    "UPDATE sensor_gap SET began_at = ended_at - 7200;";
