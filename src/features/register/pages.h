/* The register in a browser. These pages join the register (features/residents) with the care
 * files. Their paths, behind people/:
 *
 *   [list/TAB[/age]]   the table, by address or with the oldest first
 *   merge[/ID/ID]      two entries side by side; without the ids, the two that were ticked
 *   files   classes    care files, or a class of need, for those who were ticked
 *   export             those who were ticked, as a table that a manager can export
 *
 * features/residents/pages.h has the form, and the pages of kiosks. */
#ifndef FEATURES_REGISTER_PAGES_H
#define FEATURES_REGISTER_PAGES_H

#include "core/pages/ledger.h"

#define REGISTER_LIST "people/list"

bool register_show_table(struct ledger_call *call);
bool register_show_export(struct ledger_call *call);
bool register_show_merge(struct ledger_call *call);
bool register_show_files(struct ledger_call *call);
bool register_show_classes(struct ledger_call *call);

#endif
