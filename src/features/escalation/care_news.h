/* The messages that ask staff to look after residents before any alert rings. Each goes out once,
 * however often its function is called. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_CARE_NEWS_H
#define FEATURES_ESCALATION_CARE_NEWS_H

#include "features/escalation/message.h"

/* Reminds each member who still owes calls of the kinds that are due by then, if it is time for
 * that (features/care/task.h). The previous run was at `since`. */
void care_news_send_calls(const struct message_context *context, instant due_at, instant since);
/* Asks the stewards, by day, whether the residents who are due back have come home, are still in
 * hospital, or have left as announced. */
void care_news_send_returns(struct store *store, const char *station, instant now);
/* Tells the staff that an emergency response has begun or ended. */
void care_news_send_response(struct store *store, const char *station, instant now);

#endif
