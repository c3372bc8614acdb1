/* The ledger of supplements. MONTHS is a word of features/stats/indicators/months.h.
 *
 *   supplement[/MONTHS]                   what was added for those
 *   supplement/new[/FIGURE/…]             the form (form.c)
 *   supplement/one/ID[/drop]
 *   supplement/imports[/BATCH[/drop]]     what came in tables */
#ifndef FEATURES_STATS_MANUAL_ENTRY_PAGES_H
#define FEATURES_STATS_MANUAL_ENTRY_PAGES_H

#include "core/pages/ledger.h"
#include "features/stats/manual_entry/supplement.h"

#define SUPPLEMENT_IMPORTS_PATH "supplement/imports"

extern const struct ledger supplement_ledger;

/* ---- form.c ---- */
bool supplement_form_show(struct ledger_call *call);
/* The path at which one is added for this day, or for today where that is still to come. */
const char *supplement_new_path(struct ledger_call *call, day_number day);
/* The path of the form that corrects one that was entered by hand. */
const char *supplement_form_path(struct ledger_call *call, const struct supplement *one);

#endif
