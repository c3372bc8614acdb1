/* The report for the street office: the key figures of one period, for all stations together and
 * for each. It has only numbers and the names of stations. */
#ifndef FEATURES_STATS_KEY_FIGURES_REPORT_H
#define FEATURES_STATS_KEY_FIGURES_REPORT_H

#include "features/stats/key_figures/summary.h"
#include "features/stats/reports/document.h"

/* Makes the report of the summary that answers this question. The document lies in the arena, and
 * needs neither of them afterwards. */
void key_report_make(const struct key_question *question, const struct key_summary *summary,
                     enum lang lang, struct arena *arena, struct document *out);

#endif
