/* The Spring Festival at a station with daily calls. */
#ifndef FEATURES_CARE_MONTHS_FESTIVAL_H
#define FEATURES_CARE_MONTHS_FESTIVAL_H

#include <stdint.h>

/* Returns on how many days a duty ended at noon with calls still open. */
int festival_play(int64_t seed);

#endif
