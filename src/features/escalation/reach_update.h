/* Computes the tables of reach.h from the outbox and the channels. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_REACH_UPDATE_H
#define FEATURES_ESCALATION_REACH_UPDATE_H

#include "base/arena.h"
#include "base/instant.h"
#include "base/lang.h"

struct notification_entry;
struct store;

/* Recomputes whether staff have been reached about an alarm or request. Does nothing for a topic
 * that kiosks are not told of. */
void reach_update(struct store *store, const char *topic, const char *ref, instant now);
void reach_update_ways(struct store *store);

/* Returns the name by which staff and visitors know the recipient of a message. */
const char *reach_name_recipient(struct store *store, const struct notification_entry *entry,
                                 enum lang lang, struct arena *arena);

#endif
