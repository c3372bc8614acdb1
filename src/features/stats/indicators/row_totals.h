/* Adds up a month's counted rows, so that the hub can keep them in memory and count a year without
 * reading it again. Rows with the same grid, subject and traits become one. The totals name no
 * ticket and no person, and cover only the records of core/store/records/counted_changes.h. */
#ifndef FEATURES_STATS_INDICATORS_ROW_TOTALS_H
#define FEATURES_STATS_INDICATORS_ROW_TOTALS_H

#include "features/stats/indicators/count.h"

/* Appends the totals of one month. Those of several months may follow each other in a buffer. */
void row_totals_append(struct count *count, struct months month, struct buf *totals);
/* Makes the count use these totals for exactly this period, instead of the database. Its amounts
 * stay the same, but count_rows no longer lists single records there. */
void row_totals_use(struct count *count, struct months months, const struct buf *totals);

#endif
