/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_CARE_MEASURE_SQL_H
#define FEATURES_CARE_MEASURE_SQL_H

#include "core/store/measure_sql.h"

#define CARED(result)                                                                              \
    "SELECT e.day, 1, e.grid, '', e.person, '', e.estate, e.building, 0 FROM care_file f"          \
    " JOIN care_entry e ON e.person = f.person WHERE f.station = ?1" ON_DAYS(                      \
        "e.day") " AND e.result = '" result "' AND e.undone = ''"

#endif
