/* Decides whether an alarm is overdue, for screens, which cannot read the store, and whether the
 * signer of an op has a given right. */
#ifndef FEATURES_EMERGENCY_ALARM_TRUST_H
#define FEATURES_EMERGENCY_ALARM_TRUST_H

#include "core/domain/member.h"
#include "features/emergency/alarm.h"

/* As alarm_is_overdue, given the result of alarm_is_taker_gone. */
bool alarm_is_overdue_at(const struct alarm *alarm, bool is_taker_gone, instant now);

/* Returns when the passing of time next makes an open alarm late or overdue, or 0. */
instant alarm_find_next_deadline(struct store *store, instant now);

/* Whether who signed the op has this right, in whichever grid, at that station. */
bool alarm_signer_may(struct application *a, enum right right, const char *station);

#endif
