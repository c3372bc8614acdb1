/* Adds up a month's counted records, so that the hub can keep the totals in memory and count a year
 * without reading it again. Records with the same area (grid), subject and traits become one total.
 * The totals name no ticket and no person, and cover only the records of
 * core/store/records/counted_changes.h. */
#ifndef FEATURES_STATS_INDICATORS_ROW_TOTALS_H
#define FEATURES_STATS_INDICATORS_ROW_TOTALS_H

#include "features/stats/indicators/count.h"

/* Appends the totals of one month. Those of several months may follow each other in a buffer. */
void row_totals_append(struct count *count, struct months month, struct buf *totals);
/* Makes `count` use these totals for exactly this period, instead of the database. Its results stay
 * the same, but count_rows no longer lists single records for that period. */
void row_totals_use(struct count *count, struct months months, const struct buf *totals);

#endif
