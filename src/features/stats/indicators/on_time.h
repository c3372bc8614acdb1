/* The on-time rate: requests completed by their first due time, out of all that fell due. The
 * numbers of overdue and postponed requests are shown beside it. */
#ifndef FEATURES_STATS_INDICATORS_ON_TIME_H
#define FEATURES_STATS_INDICATORS_ON_TIME_H

#include "features/stats/indicators/content.h"

enum on_time_part { ON_TIME_DUE, ON_TIME_LATE, ON_TIME_DELAYED, ON_TIME_PARTS };

/* Returns whether `figure` divided by `whole` is the on-time rate. Content may divide
 * `settled-in-time` by `due` or by `settled`. Both mean this rate, because a share of only the
 * completed requests would leave out the overdue ones that are still open. */
bool on_time_divides(const struct figure *figure, const struct figure *whole);
/* Returns a figure that counts the due, the overdue or the postponed requests behind an on-time
 * rate, as `part` selects. Its id is the rate's id plus a suffix that no id in the content can
 * have. */
const struct figure *on_time_part(const struct figure *rate, const struct figure *whole,
                                  enum on_time_part part, struct arena *arena);

#endif
