/* The messages that ask staff to look after residents before any alert rings. Each goes out once,
 * however often its function is called. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_CARE_NEWS_H
#define FEATURES_ESCALATION_CARE_NEWS_H

#include "features/escalation/message.h"

/* Reminds each staff member who has yet to make check-in calls to residents that are due by
 * `due_at`, if it is time for the reminder (features/care/task.h). The previous run was at
 * `since`. */
void care_news_send_calls(const struct message_context *context, instant due_at, instant since);
/* Asks community workers, in the daytime, whether their residents who are due back have come home,
 * are still in hospital, or have left as announced. */
void care_news_send_returns(struct store *store, const char *station, instant now);
/* Tells the staff that an emergency response has begun or ended. */
void care_news_send_response(struct store *store, const char *station, instant now);

#endif
