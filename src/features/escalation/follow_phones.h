/* Sends the follow-up voice call and SMS messages about an incident (an alarm or urgent request),
 * after its first rounds of alerts. Hub only, inside a transaction. */
#ifndef FEATURES_ESCALATION_FOLLOW_PHONES_H
#define FEATURES_ESCALATION_FOLLOW_PHONES_H

#include "features/escalation/message.h"

/* Phones the staff member who took an alarm to ask whether they have arrived. It uses their own
 * phone number, or else the one in their duty rota entry. */
void follow_phones_ask(const struct message_context *context, const struct incident *incident,
                       const char *key);
/* Sends the station's managers an SMS that the incident is still open, at most once a day and not
 * in the quiet hours. */
void follow_phones_remind(const struct message_context *context, const struct incident *incident);
/* Sends one text that the incident is taken or closed, to everybody who was called or texted about
 * it and to a member who is still on the way. It makes no voice call. */
void follow_phones_give_all_clear(const struct message_context *context,
                                  const struct incident *incident, const char *key);
/* Cancels an all-clear text that has not gone out yet, because it is no longer true. */
void follow_phones_withdraw_all_clear(const struct message_context *context,
                                      const struct incident *incident);

#endif
