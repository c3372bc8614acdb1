/* Decides what happens to the queued messages after another database server has taken over. */
#ifndef FEATURES_NOTIFICATIONS_FAILOVER_H
#define FEATURES_NOTIFICATIONS_FAILOVER_H

#include "core/store/store.h"

/* Deals with the messages that are due after a failover, which may have lost the record that they
 * were sent. Routine texts and calls end as UNKNOWN, for staff to follow up. All others are sent,
 * perhaps a second time. Call it inside a transaction. */
void notification_note_failover(struct store *store, instant now);

#endif
