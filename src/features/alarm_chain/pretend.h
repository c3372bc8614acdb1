/* Makes the mock incident with which a drill or a simulation runs the escalation of an alarm.
 * Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_PRETEND_H
#define FEATURES_ALARM_CHAIN_PRETEND_H

#include "features/escalation/incident.h"

/* Returns a mock incident. Its title is "this is a drill", so those words fill the placeholder
 * `what` of the message templates. */
struct incident pretend_incident(const char *id, const char *station, instant raised_at);

#endif
