/* Staff's page of what visitors see of each grid, also without a line: portrait[/GRID]. */
#ifndef CENSUS_LEDGER_H
#define CENSUS_LEDGER_H

#include "ledger/ledger.h"

extern const struct ledger portrait_ledger;

#endif
