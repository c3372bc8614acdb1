/* The Spring Festival at a station with daily calls. */
#ifndef FEATURES_CARE_MONTHS_FESTIVAL_H
#define FEATURES_CARE_MONTHS_FESTIVAL_H

#include <stdint.h>

void festival_play(int64_t seed);

#endif
