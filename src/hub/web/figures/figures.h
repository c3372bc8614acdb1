/* 数据和报表: the key figures of a grid, a station or the street, with their trends.
 * features/stats/key_figures has the numbers and the right to see them. */
#ifndef HUB_WEB_FIGURES_FIGURES_H
#define HUB_WEB_FIGURES_FIGURES_H

#include "hub/web/counter_private.h"

/* The query may have `period` (features/stats/indicators/months.h), `station` and `grid`. */
turn_handler figures_show;
/* The same choice as an Excel file for the street office. */
turn_handler figures_export;

#endif
