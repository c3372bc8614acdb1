/* For the terminals and the addresses of earlier releases. */
#ifndef CORE_PAGES_OLDER_H
#define CORE_PAGES_OLDER_H

#include "base/arena.h"
#include "core/pages/outline.h"

struct ledger_call;

/* Older terminals know neither tables nor maps, and would show each of their parts as a note. This
 * makes a row of each row of a table, and leaves maps out, in place. Returns how many parts are
 * left. */
size_t older_parts(struct outline_part *parts, size_t n, struct arena *arena);

/* For a path that has a filter's choice among its `args`: ledger_filter then takes `id` as chosen,
 * unless the path also chooses in the present way. "" chooses nothing. */
void older_choose_filter(struct ledger_call *call, const char *name, const char *id);

#endif
