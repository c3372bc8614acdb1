/* The SQL with which the statistics count the teams feature's records, such as volunteers and their
 * hours. */
#ifndef FEATURES_TEAMS_MEASURE_SQL_H
#define FEATURES_TEAMS_MEASURE_SQL_H

#include "core/store/measure_sql.h"

#define EVENTS                                                                                     \
    "SELECT day, came, grid, programme, event, title, '', 0, is_imported"                          \
    " FROM recap WHERE station = ?1" ON_DAYS("day") " AND minutes > 0"

#define HOURS                                                                                                             \
    "SELECT h.day, sum(h.minutes), coalesce((SELECT grid FROM recap WHERE event = h.event), ''), '', h.event, ''" NOWHERE \
    " FROM volunteer v JOIN volunteer_hours h ON h.volunteer = v.id WHERE v.station = ?1" ON_DAYS(                        \
        "h.day") " AND h.minutes > 0 GROUP BY h.event, h.day"

/* The FROM and WHERE clauses shared by the list of volunteers and the statistic that counts them. A
 * volunteer whose name was erased is left out of both. */
#define VOLUNTEER_NAMED                                                                            \
    " FROM volunteer v JOIN envelope e ON e.op = v.op WHERE e.box IS NOT NULL AND v.station = ?1"
#define VOLUNTEERS "SELECT 0, 1, '', '', '', ''" NOWHERE VOLUNTEER_NAMED

#endif
