/* The page 数据和报表 (figures and reports): the report of a station or of the street (the
 * sub-district), also as a file, with the trends of the key figures. features/stats/key_figures has
 * the numbers and the right to see them. */
#ifndef HUB_WEB_FIGURES_FIGURES_H
#define HUB_WEB_FIGURES_FIGURES_H

#include "hub/web/counter_private.h"

/* The query may have `period` (features/stats/indicators/months.h) and `station`. */
turn_handler figures_show;
/* Sends the same report as a file, at /figures.xlsx or /figures.pdf. */
turn_handler figures_export;
/* Redirects to the figures page, which is the start page for the viewer role. */
turn_handler figures_go;

#endif
