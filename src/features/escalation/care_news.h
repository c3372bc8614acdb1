/* The messages that ask staff to look after residents before any alert rings. Each goes out once,
 * however often its function is called. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_CARE_NEWS_H
#define FEATURES_ESCALATION_CARE_NEWS_H

#include "features/escalation/message.h"

/* Reminds each member who still owes calls by then (features/care/task.h). */
void care_news_send_calls(const struct message_context *context, instant due_at);
/* Asks the stewards, by day, whether the residents who are due back have come home. */
void care_news_send_returns(struct store *store, const char *station, instant now);
/* Tells the staff that an emergency response has begun or ended. */
void care_news_send_response(struct store *store, const char *station, instant now);

#endif
