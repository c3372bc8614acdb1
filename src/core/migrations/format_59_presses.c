#include "core/migrations/migrations.h"

const char format_59_presses[] =
    /* features/emergency/press.h: the presses that have joined an earlier alarm, by their ops,
     * hexadecimal. Replicated within the row of that alarm. */
    "CREATE TABLE alarm_press("
    "  id TEXT PRIMARY KEY,"
    "  alarm TEXT NOT NULL,"
    "  pressed_at INTEGER NOT NULL,"
    "  is_withdrawn INTEGER NOT NULL,"
    "  op INTEGER NOT NULL" /* the op by which it joined here; 0 once a kiosk has the hub's word */
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX alarm_press_alarm ON alarm_press(alarm, pressed_at);";
