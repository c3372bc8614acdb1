/* The days of a notice in the review. Private to studio/. */
#ifndef FEATURES_STUDIO_NOTICE_DATES_H
#define FEATURES_STUDIO_NOTICE_DATES_H

#include "features/studio/state.h"

/* Returns the notice if the draft holds nothing else and has no days of its own, or else NULL. The
 * review's first and last day are then the notice's. */
const json_t *notice_dates_find_only(const struct studio *studio);

#endif
