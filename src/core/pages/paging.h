/* Splits a staff page that is too long into several. The later ones have the path of
 * the first, followed by "/_p1", "/_p2" and so on. Features do not see that step. Private to this
 * folder. */
#ifndef CORE_PAGES_PAGING_H
#define CORE_PAGES_PAGING_H

#include "core/pages/ledger.h"

/* Keeps the parts of the wanted page, or of the last one if there are fewer. A kiosk gets rows that
 * lead to its neighbours, and a browser the page's `pager`. Every page has the tabs, the main
 * button, and the heading and table head that its first rows belong to. */
void paging_select(struct ledger_call *call);

#endif
