/* Staff's pages of walls (core/pages/ledger.h):
 *   walls/WALL                      what waits, what stands there, what is over
 *   walls/WALL/ABOUT                a posting by its id, or t.TICKET: a request that proposes one
 *   walls/WALL/ABOUT/WHAT           the form for words, fund, outcome, remove or step.ID; photos.
 *                                   ABOUT may be "new"
 *   walls/WALL/ABOUT/WHAT/WHICH[/DAYS]   the same, beginning with phrase N or "none", and with a
 *                                   step so many days ago */
#ifndef FEATURES_WALL_PAGES_H
#define FEATURES_WALL_PAGES_H

#include "core/pages/ledger.h"
#include "features/wall/posting.h"

enum { ARG_WALL, ARG_ABOUT, ARG_WHAT, ARG_WHICH, ARG_DAYS };
#define WALL_OF_TICKET "t."
#define WALL_OF_STEP "step."

extern const struct ledger wall_ledger;

/* The path of the form for the public sentence of a posting that has ended. */
const char *wall_find_last_form(struct arena *arena, const struct wall *wall,
                                const struct posting *posting);

/* The pages from WHAT on (entry.c). posting: NULL when one is to be posted, of `source` or "". */
bool wall_show_entry(struct ledger_call *call, const struct wall *wall,
                     const struct posting *posting, const char *source);

#endif
