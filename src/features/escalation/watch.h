/* Finds troubles that arise without a new op: a request that is due soon or overdue, a daily call
 * that was not made by its hour, care that nobody follows up, and a kiosk in trouble. It runs every
 * few minutes, but only while the hub has a channel. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_WATCH_H
#define FEATURES_ESCALATION_WATCH_H

#include "core/store/mechanism.h"
#include "core/store/store.h"

#define WATCH_DUE "staff_watch"

/* Returns whether the hub has any messaging channel. Without one, the escalation feature writes
 * nothing. */
bool watch_has_channels(struct store *store);
/* Starts the periodic check for overdue requests, missed care calls and kiosk faults, unless it is
 * running already. */
void watch_start(struct store *store, instant now);
void watch_run(struct store *store, const struct due_row *due, instant now);

#endif
