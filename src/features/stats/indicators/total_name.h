/* Chooses the label of a station's total in tables that also list its grids (areas). */
#ifndef FEATURES_STATS_INDICATORS_TOTAL_NAME_H
#define FEATURES_STATS_INDICATORS_TOTAL_NAME_H

#include "core/i18n/text.h"
#include "features/stats/indicators/count.h"

/* Returns the label for the station's total. The setup wizard names a station's only grid 全社区
 * (whole community), so the total then needs a different label. */
enum msg total_name_choose(struct count_grids grids);

#endif
