/* Simulates the Spring Festival at a station whose staff phone elders daily. */
#ifndef FEATURES_CARE_MONTHS_FESTIVAL_H
#define FEATURES_CARE_MONTHS_FESTIVAL_H

#include <stdint.h>

/* Runs the simulation with this seed. Returns on how many days a duty ended at noon with some
 * elders not yet called. */
int festival_play(int64_t seed);

#endif
