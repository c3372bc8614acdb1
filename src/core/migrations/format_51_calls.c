#include "core/migrations/migrations.h"

/* No table changes. The views are made again after every migration, and report_presence then
 * includes the calls to residents who stay away. */
const char format_51_calls[] = "SELECT 1;";
