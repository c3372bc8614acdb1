/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_RIDERS_MEASURE_SQL_H
#define FEATURES_RIDERS_MEASURE_SQL_H

#include "core/store/measure_sql.h"

#define CHECK_INS                                                                                  \
    "SELECT " DAY("at") ", count(*), grid, '', '', ''" NOWHERE                                     \
                        " FROM presence WHERE kiosk" KIOSKS WITHIN("at") " GROUP BY 1, 3"

#endif
