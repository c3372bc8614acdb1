/* Raises an alarm for staff when a resident has sent a text about danger to a life. The hub checks
 * every such text when it arrives, so it makes no difference where it was written, or by which
 * release.
 *
 * The text raises a discreet alarm (features/emergency/cry.h), unless an alarm of its ticket is
 * still waiting. A station's ladder runs for one of these alarms at a time. Of the texts whose
 * writer left no number, only a night's first raises one at once; the rest wait for the morning. */
#ifndef SERVICE_CRIES_CRIES_H
#define SERVICE_CRIES_CRIES_H

#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Checks the texts that residents have newly submitted for signs of a crisis, and returns whether
 * staff must now be called (an escalation has work to do). Call it inside a write batch. `next_due`
 * is the latest result of store_run_due, and saves a query on most calls. */
bool cries_catch_up(struct store *store, const struct hub_keys *keys, instant next_due,
                    instant now);

#endif
