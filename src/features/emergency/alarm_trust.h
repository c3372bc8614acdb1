/* Decides whether an alarm is overdue, for screens, which cannot read the store, and whether the
 * signer of an op has a given right. */
#ifndef FEATURES_EMERGENCY_ALARM_TRUST_H
#define FEATURES_EMERGENCY_ALARM_TRUST_H

#include "core/domain/member.h"
#include "features/emergency/alarm.h"

/* Like alarm_is_overdue, but takes the result of alarm_is_taker_gone instead of reading the
 * store. */
bool alarm_is_overdue_at(const struct alarm *alarm, bool is_taker_gone, instant now);

/* Returns when the passing of time next makes an open alarm late or overdue, or 0. */
instant alarm_find_next_deadline(struct store *store, instant now);

/* Returns whether the member who signed the op has this right at that station, in any grid. */
bool alarm_signer_may(struct application *a, enum right right, const char *station);

#endif
