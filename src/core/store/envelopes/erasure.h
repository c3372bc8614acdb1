/* Removes the two remaining copies of an erased envelope (a record's encrypted personal data): at
 * the kiosk that made the envelope, and in the old pages of each database's write-ahead log. */
#ifndef CORE_STORE_ENVELOPES_ERASURE_H
#define CORE_STORE_ENVELOPES_ERASURE_H

#include "core/store/store.h"

struct application;

/* The write-ahead log is emptied this long after an erasure, so that a busy hub does it once for
 * many erasures. */
enum { ERASURE_LOG_DELAY_S = HOUR_S };

/* Arranges for the other copies of this op's envelope to be erased. The hub calls it in the batch
 * that erases the envelope. */
void erasure_reach_copies(struct store *store, const struct op_id *op);

/* On the hub, these record and test that a resident was erased for good on request, so that later
 * envelopes about that resident are dropped. */
void erasure_bar_person(struct store *store, const char *person);
bool erasure_bars_person(struct store *store, const char *person);
/* Erases the envelope (encrypted personal data) that was just stored if its op names a resident who
 * asked to be erased, or if a restored hub replayed the envelope's erasure before it got the op
 * itself. */
void erasure_drop_barred(struct application *application);

/* Schedules the emptying of the write-ahead log. Call it in a batch that deletes personal data
 * other than by erasing an envelope. */
void erasure_plan_to_empty_log(struct store *store);

/* Empties the write-ahead log if that is due, and lowers *next_at (0 means never) to when it should
 * be called again. Call it outside a batch, on a store that was opened without `leaves_log`. */
void erasure_empty_log(struct store *store, instant *next_at);

#endif
