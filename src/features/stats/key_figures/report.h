/* Builds the key figures report of one station or of the whole subdistrict (street office). A
 * station's report uses a report form from its content. The subdistrict's report has one sheet for
 * each group of stations whose forms are alike. */
#ifndef FEATURES_STATS_KEY_FIGURES_REPORT_H
#define FEATURES_STATS_KEY_FIGURES_REPORT_H

#include "features/stats/key_figures/summary.h"
#include "features/stats/reports/making.h"

/* Returns the station's first report form that has no column for grids, or else its first report
 * form. Returns NULL if it has none; its report then shows the key figures. */
const struct report *key_report_find(const struct catalogue *catalogue, const char *station);

/* Adds the report's sheets to the document, and returns their number. Each sheet begins with its
 * table, and a sheet on how requests ended may follow them. `summary` must be for the station and
 * months of making->order. */
size_t key_report_add(struct making *making, const struct key_summary *summary);
/* Adds a sheet with 服务人次 (instances of service) and the figures of which it is the sum. */
void key_report_add_services(struct making *making, const struct key_summary *summary);

#endif
