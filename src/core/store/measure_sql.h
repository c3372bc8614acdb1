/* Parts of the SQL with which features count their rows for the statistics.
 * features/stats/indicators/measure.c describes the parameters and the columns of such a statement.
 */
#ifndef CORE_STORE_MEASURE_SQL_H
#define CORE_STORE_MEASURE_SQL_H

#define DAY(at) "(" at " + 28800) / 86400"
#define WITHIN(at) " AND " at " >= ?2 AND " at " < ?3"
#define ON_DAYS(day) " AND " day " >= " DAY("?2") " AND " day " < " DAY("?3")
#define NOWHERE ", '', 0, 0"
#define KIOSKS " IN(SELECT id FROM kiosk WHERE station = ?1)"

#endif
