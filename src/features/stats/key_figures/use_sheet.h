/* Builds the sheet of the Excel report that says how the kiosks were used. The sheet omits the
 * words that visitors searched for. */
#ifndef FEATURES_STATS_KEY_FIGURES_USE_SHEET_H
#define FEATURES_STATS_KEY_FIGURES_USE_SHEET_H

#include "features/stats/reports/making.h"

/* Appends the usage sheet for the months and the station in making->order. The station "" means all
 * stations. */
void use_sheet_add(struct making *making);

#endif
