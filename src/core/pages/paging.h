/* Splits a staff page that is too long into several. The later ones have the path of the first,
 * followed by "/_p1", "/_p2" and so on. Features do not see that suffix. Private to this folder. */
#ifndef CORE_PAGES_PAGING_H
#define CORE_PAGES_PAGING_H

#include "core/pages/ledger.h"

/* Keeps only the parts of the requested page, or of the last page if there are fewer. A kiosk gets
 * rows that lead to the previous and next page, and a browser gets the page's `pager`. Every page
 * repeats the tabs, the main button, and the heading and table head that its first rows belong
 * to. */
void paging_select(struct ledger_call *call);

#endif
