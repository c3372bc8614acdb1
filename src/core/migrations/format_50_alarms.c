#include "core/migrations/migrations.h"

const char format_50_alarms[] =
    /* Each screen of a kiosk asks for the current alarms. Those that staff have never closed are
     * passed over in the index. */
    "DROP INDEX IF EXISTS alarm_closed;"
    "CREATE INDEX alarm_closed ON alarm(closed_at, raised_at, taken_at, is_discreet, kind, station);";
