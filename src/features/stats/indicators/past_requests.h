/* Lists the requests that were open, overdue or not yet taken by staff at the end of past months. A
 * month's snapshot stores only how many there were, so each request's history is replayed up to
 * that moment. Hub only. */
#ifndef FEATURES_STATS_INDICATORS_PAST_REQUESTS_H
#define FEATURES_STATS_INDICATORS_PAST_REQUESTS_H

#include "features/stats/indicators/count.h"

/* Lists the requests behind a figure that counts open, overdue or untaken requests. The list can
 * differ from the month's stored snapshot, for example if a kiosk was offline at the month's
 * end. */
struct counted_rows past_requests_list(const struct count *count, const struct figure *figure,
                                       struct months months);

#endif
