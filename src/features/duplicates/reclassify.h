/* Staff give an open request another kind, and with it the duplicates that were merged with it.
 *
 *   reclassify  ticket by request urgency [picked]
 *
 * The answers, the grid, the first promise and the days for which personal data is kept stay as
 * they were. The new kind's term counts from now, and never makes a running time limit later. A
 * stricter kind needs an arrival of its own. The ticket's event names the new kind, unless that is
 * discreet. With "picked": 1, staff confirm that the place may be as public as the new kind's. */
#ifndef FEATURES_DUPLICATES_RECLASSIFY_H
#define FEATURES_DUPLICATES_RECLASSIFY_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* At the hub: returns why the request cannot be changed to the kind `to`, regardless of who asks.
 * If `to` is NULL, returns why its kind cannot be changed at all. */
enum reason reclassify_find_objection(struct store *store, const char *ticket,
                                      const struct request_kind *to, bool is_picked);

#endif
