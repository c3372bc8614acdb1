/* Staff give an open request another kind, and with it the duplicates that were merged with it.
 *
 *   reclassify  ticket by request urgency
 *
 * The answers, the grid, the first promise and the days for which personal data is kept stay as
 * they were. The new kind's term counts from now, and never makes the due time later. The
 * ticket's event names the new kind, unless that is discreet. */
#ifndef FEATURES_DUPLICATES_RECLASSIFY_H
#define FEATURES_DUPLICATES_RECLASSIFY_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

/* Hub: why the request cannot get this kind, whoever asks. With NULL: why it can get none. */
enum reason reclassify_find_objection(struct store *store, const char *ticket,
                                      const struct request_kind *to);

#endif
