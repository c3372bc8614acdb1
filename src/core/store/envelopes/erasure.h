/* Removes the two remaining copies of an erased envelope (a record's encrypted personal data): at
 * the kiosk that made the envelope, and in the old pages of each database's write-ahead log. */
#ifndef CORE_STORE_ENVELOPES_ERASURE_H
#define CORE_STORE_ENVELOPES_ERASURE_H

#include "core/store/store.h"

struct application;

/* The log is emptied this long after an erasure, so that a busy hub does it once for many. */
enum { ERASURE_LOG_DELAY_S = HOUR_S };

/* At the hub, in the batch that erases this op's envelope. */
void erasure_reach_copies(struct store *store, const struct op_id *op);

/* At the hub: this resident was erased on request, for good. */
void erasure_bar_person(struct store *store, const char *person);
bool erasure_bars_person(struct store *store, const char *person);
/* Erases the envelope that was just stored if its op names such a resident, or if a restored hub
 * has replayed its erasure before it got the op. */
void erasure_drop_barred(struct application *application);

/* In a batch that deletes personal data by other means. */
void erasure_plan_to_empty_log(struct store *store);

/* Empties the log if that is due, and lowers *next_at (0: never) to when it should be called again.
 * Call it outside a batch, on a store that was opened without `leaves_log`. */
void erasure_empty_log(struct store *store, instant *next_at);

#endif
