/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_CARE_MEASURE_SQL_H
#define FEATURES_CARE_MEASURE_SQL_H

#include "core/store/measure_sql.h"

/* True if the care entry `e` is an answered call to a resident who is staying elsewhere. Checks on
 * residents during an emergency also store the result 'elsewhere', but no statistic counts them, so
 * the op's kind is tested too. */
#define CARE_IS_CALL_ELSEWHERE                                                                     \
    "(e.result = 'elsewhere'"                                                                      \
    " AND (SELECT o.kind FROM op o WHERE o.n = e.op) = 'care_enter')"
#define CARE_IS_VISIT "e.result = 'seen'"
#define CARE_IS_CALL                                                                               \
    "e.result IN('phoned', 'elsewhere') AND (e.result = 'phoned' OR " CARE_IS_CALL_ELSEWHERE ")"

#define CARED(condition)                                                                           \
    "SELECT e.day, 1, e.grid, '', e.person, '', e.estate, e.building, 0 FROM care_file f"          \
    " JOIN care_entry e ON e.person = f.person WHERE f.station = ?1" ON_DAYS(                      \
        "e.day") " AND " condition " AND e.undone = ''"

#endif
