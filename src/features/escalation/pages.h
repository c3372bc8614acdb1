/* The part of an alarm's staff page that lists the people who were notified. */
#ifndef FEATURES_ESCALATION_PAGES_H
#define FEATURES_ESCALATION_PAGES_H

struct ledger_call;

/* Adds to the staff's page of an alarm who was told of it, how, and with what outcome. */
void escalation_describe_alarm(struct ledger_call *call, const char *alarm);

#endif
