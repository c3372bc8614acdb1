/* Counts a station's work orders (features/requests/work_order.h) by their source. Every order
 * counts by its own deadline, even if its request was merged, because its sender expects a reply to
 * each. Hub only; it only reads. */
#ifndef FEATURES_STATS_INDICATORS_SOURCES_H
#define FEATURES_STATS_INDICATORS_SOURCES_H

#include "core/i18n/text.h"
#include "features/requests/work_order.h"
#include "features/stats/indicators/count.h"

enum source_column {
    SOURCE_RECEIVED,
    SOURCE_COMPLETED,
    SOURCE_RETURNED, /* work orders that were referred elsewhere or refused */
    SOURCE_ON_TIME,
    SOURCE_LATE, /* work orders that were still open at a deadline within these months */
    SOURCE_RATE, /* in percent */
    SOURCE_COLUMNS
};

struct source_figures {
    const char *id;
    int64_t of[SOURCE_RATE];
};
/* The statistics of each source of work orders that has anything to count in these months. */
struct sources {
    struct source_figures all[WORK_ORDER_SOURCES];
    size_t n;
};
struct sources sources_count(const struct count *count, struct months months);

enum msg source_column_name(enum source_column column);
/* Formats one column of a source's statistics, such as 12 or 96.0%. Returns NULL for a rate whose
 * divisor is 0. */
const char *source_number(const struct source_figures *source, enum source_column column,
                          struct arena *arena);

#endif
