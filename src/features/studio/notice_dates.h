/* Handles a notice's first and last day on the review page. Private to studio/. */
#ifndef FEATURES_STUDIO_NOTICE_DATES_H
#define FEATURES_STUDIO_NOTICE_DATES_H

#include "features/studio/state.h"

/* Returns the draft's notice if the draft holds nothing else and has no publication dates of its
 * own. The first and last day chosen on the review page then become the notice's own dates. Returns
 * NULL otherwise, and also for a notice that has the key `sessions` or `closure`. */
const json_t *notice_dates_find_only(const struct studio *studio);
/* Moves the first day of each new, reworded or reposted notice in `after` forward to the draft's
 * publication day, because visitors read the first day as the day of posting. A notice that stays
 * on the public board keeps its day. */
void notice_dates_post(const struct studio *studio, json_t *after, struct arena *arena);

#endif
