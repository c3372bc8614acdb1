/* Simulates the first rounds of an alarm's escalation (its ladder) without sending anything. The
 * ladder's own code chooses the recipients, and this file says how each message would fare. Private
 * to this folder. */
#ifndef FEATURES_ALARM_CHAIN_REHEARSAL_H
#define FEATURES_ALARM_CHAIN_REHEARSAL_H

#include "features/alarm_chain/links.h"
#include "features/notifications/notification.h"

struct rehearsal rehearsal_play(const struct chain_question *question, instant at);
/* Returns the first call of the simulated alarm that would ring a phone, or NULL. */
const struct chain_step *rehearsal_find_reached(const struct rehearsal *rehearsal);

#endif
