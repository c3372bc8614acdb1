/* Settles the waiting messages when another database server has taken over. */
#ifndef FEATURES_NOTIFICATIONS_FAILOVER_H
#define FEATURES_NOTIFICATIONS_FAILOVER_H

#include "core/store/store.h"

/* In a batch. The record that a due message was sent may have been lost. Routine texts and calls
 * therefore end as UNKNOWN, for staff to follow up. All others are sent, perhaps a second time. */
void notification_note_failover(struct store *store, instant now);

#endif
