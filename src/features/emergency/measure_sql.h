/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_EMERGENCY_MEASURE_SQL_H
#define FEATURES_EMERGENCY_MEASURE_SQL_H

#include "core/store/measure_sql.h"
#include "features/emergency/alarm.h"

/* Selects the alarms to count. An alarm raised by a request is left out, because the request itself
 * is counted. */
#define ALARMS                                                                                     \
    "SELECT " DAY("raised_at") ", 1, '', kind, id, what_zh" NOWHERE                                \
                               " FROM alarm WHERE station = ?1 AND ticket = ''" WITHIN(            \
                                   "raised_at") " AND result <> '" ALARM_FALSE "'"

#define IN_TIME " AND coalesce(nullif(arrived_at, 0), nullif(closed_at, 0)) <= due_at"

#endif
