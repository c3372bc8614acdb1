/* The ledger of figures, and what other ledgers need who show some. Its paths, where MONTHS is a
 * word of features/stats/indicators/months.h:
 *
 *   figures/MONTHS                       all overviews
 *   figures/MONTHS/in/OVERVIEW[/TABLE]   a table, with a column for each grid
 *   figures/MONTHS/grid/GRID             the grid's page
 *   figures/MONTHS/outcomes              how requests ended, and each outside party's jobs
 *   figures/MONTHS/one/FIGURE[/GRID]     a figure's definition and rows */
#ifndef FEATURES_STATS_INDICATORS_PAGES_H
#define FEATURES_STATS_INDICATORS_PAGES_H

#include "core/pages/ledger.h"
#include "features/stats/indicators/count.h"

/* Officers and heads, where content has figures for the station. */
bool figures_may(const struct ledger_call *call);
/* False where a terminal answers: it has too little to count, which a note then says. */
bool figures_are_here(struct ledger_call *call);
/* Last of a page: where the store has failed more often than `before`, a note takes the place of
 * numbers that would be too small. */
void figures_check_read(struct ledger_call *call, int64_t before);
/* Adds a warning if a silent kiosk may hold records of these months. */
void figures_note_silence(struct ledger_call *call, struct months months);
/* Those that the word names unless they are still to come; else this month. */
struct months figures_months(const struct ledger_call *call, const char *word);
/* Adds the tools months.month, .quarter, .year, .before and .after.
 * Each leads to `head`/MONTHS and `tail`, which is "" or begins with a slash. */
void figures_offer_months(struct ledger_call *call, struct months months, const char *head,
                          const char *tail);
/* Adds the numbers of the page figures/MONTHS/outcomes. */
void figures_put_outcomes(struct ledger_call *call, struct months months);

#endif
