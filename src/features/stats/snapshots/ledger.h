/* Staff's page of what visitors see of each grid, also without a line: portrait[/GRID]. */
#ifndef FEATURES_STATS_SNAPSHOTS_LEDGER_H
#define FEATURES_STATS_SNAPSHOTS_LEDGER_H

#include "core/pages/ledger.h"

extern const struct ledger portrait_ledger;

#endif
