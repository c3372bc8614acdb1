/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_LENDING_MEASURE_SQL_H
#define FEATURES_LENDING_MEASURE_SQL_H

#include "core/store/measure_sql.h"

#define LOANS                                                                                      \
    "SELECT " DAY("lent_at") ", count(*), '', item, '', ''" NOWHERE                                \
                             " FROM loan WHERE station = ?1" WITHIN("lent_at") " GROUP BY 1, 4"

/* A hand-out counts once, however many items it has. */
#define HAND_OUTS                                                                                  \
    "SELECT " DAY("at") ", count(*), '', item, '', ''" NOWHERE                                     \
                        " FROM hand_out WHERE station = ?1" WITHIN("at") " GROUP BY 1, 4"

#endif
