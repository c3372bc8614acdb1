/* The one report of a station or of the street. A station's report is a form of its content, and
 * the street's has one sheet for all stations whose forms are alike. */
#ifndef FEATURES_STATS_KEY_FIGURES_REPORT_H
#define FEATURES_STATS_KEY_FIGURES_REPORT_H

#include "features/stats/key_figures/summary.h"
#include "features/stats/reports/making.h"

/* Returns the station's first form without a column for grids, or else its first. NULL: it has no
 * form, and its report then has the key figures. */
const struct report *key_report_find(const struct catalogue *catalogue, const char *station);

/* Adds the sheets of the report, and returns their number. Each begins with its table. A sheet of
 * how requests ended may follow them. The summary is that of the making's order. */
size_t key_report_add(struct making *making, const struct key_summary *summary);
/* Adds a sheet with 服务人次 and its parts. */
void key_report_add_services(struct making *making, const struct key_summary *summary);

#endif
