/* A kiosk holds only the accounts of its own station, but a neighbour may answer its alarm. So an
 * alarm's replicated row carries the names of the members whom it mentions. */
#ifndef FEATURES_EMERGENCY_ALARM_NAMES_H
#define FEATURES_EMERGENCY_ALARM_NAMES_H

#include "core/staff/member.h"
#include "features/emergency/alarm.h"

/* At the hub: appends ,"names":{ID:NAME,…} to the row, unless it mentions nobody. */
void alarm_names_put(struct store *store, const struct alarm *alarm, struct buf *body);
/* At a kiosk, in a batch: keeps the names of such a row. */
void alarm_names_merge(struct store *store, const struct json_t *body);
/* Returns false, and leaves `out` empty, if neither an account nor an alarm gave the name. */
bool alarm_names_find(struct store *store, const char *member, char out[MEMBER_NAME_SIZE]);

#endif
