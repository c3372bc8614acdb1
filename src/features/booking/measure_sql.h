/* The SQL with which the statistics count the rows of this feature. */
#ifndef FEATURES_BOOKING_MEASURE_SQL_H
#define FEATURES_BOOKING_MEASURE_SQL_H

#include "core/store/measure_sql.h"
#include "features/booking/party.h"

#define BOOKINGS(people, condition)                                                                \
    "SELECT " DAY("starts_at") ", sum(" people "), '', ?1, '', ''" NOWHERE                         \
                               " FROM booking b WHERE programme = ?1" WITHIN(                      \
                                   "starts_at") " AND " condition " GROUP BY starts_at"

#endif
