/* The sheet of the Excel report that says how the kiosks were used. It has no search words. */
#ifndef FEATURES_STATS_KEY_FIGURES_USE_SHEET_H
#define FEATURES_STATS_KEY_FIGURES_USE_SHEET_H

#include "features/stats/reports/making.h"

/* Appends the sheet for the order's months and its station, which is "" for all. */
void use_sheet_add(struct making *making);

#endif
