/* Makes the mock incident with which a drill or a rehearsal runs the escalation of an alarm.
 * Private to this folder. */
#ifndef FEATURES_ALARM_CHAIN_PRETEND_H
#define FEATURES_ALARM_CHAIN_PRETEND_H

#include "features/escalation/incident.h"

/* Its title is the words "this is a drill", which therefore fill the templates' `what`. */
struct incident pretend_incident(const char *id, const char *station, instant raised_at);

#endif
