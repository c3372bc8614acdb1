/* Sends the messages of a drill. Private to this folder. Call these functions in a batch. */
#ifndef FEATURES_ALARM_CHAIN_DRILL_MESSAGE_H
#define FEATURES_ALARM_CHAIN_DRILL_MESSAGE_H

#include "features/alarm_chain/drill.h"

/* Sends the messages that the drill's current escalation round still lacks. Returns the seconds to
 * wait before the next round. */
instant drill_send_round(struct store *store, struct drill *drill, instant now);
/* Withdraws the drill's unsent messages, and announces how the drill has ended. */
void drill_send_end(struct store *store, const struct drill *drill, instant now);

#endif
