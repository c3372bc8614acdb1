/* Composes the follow-up messages to staff about an incident (an alarm or urgent request), after
 * its first rounds of alerts. The rules of message.h apply. */
#ifndef FEATURES_ESCALATION_FOLLOW_MESSAGE_H
#define FEATURES_ESCALATION_FOLLOW_MESSAGE_H

#include "features/escalation/message.h"

/* Returns the message that asks the member who took an alarm whether they have arrived. */
struct message follow_message_of_question(const struct message_context *context,
                                          const struct incident *incident);
struct message follow_message_of_arrival(const struct message_context *context,
                                         const struct incident *incident);
/* Returns the reminder that the incident is still open, although staff are no longer being alerted
 * to it. */
struct message follow_message_of_reminder(const struct message_context *context,
                                          const struct incident *incident);
/* Adds to the message of an escalation round why staff are being called again, if somebody has
 * tried before. */
struct message follow_message_add_reason(const struct message_context *context,
                                         const struct incident *incident, struct message round);

/* The next two functions return template variables: for the voice call that asks whether a member
 * has arrived, and for the template staff_alarm_over. */
const char *follow_message_question_variables(const struct message_context *context,
                                              const struct incident *incident);
const char *follow_message_over_variables(const struct message_context *context,
                                          const struct incident *incident);

#endif
