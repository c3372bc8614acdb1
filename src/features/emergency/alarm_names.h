/* Supplies a kiosk with the staff names and station details that an alarm needs from other
 * stations. A kiosk holds only the accounts of its own station, but a neighbour may answer its
 * alarm. So an alarm's replicated row carries the names of the members whom it mentions. Nor does a
 * kiosk hold a neighbour's content, so a row for a neighbour also says where the alarm's station
 * is. */
#ifndef FEATURES_EMERGENCY_ALARM_NAMES_H
#define FEATURES_EMERGENCY_ALARM_NAMES_H

#include "core/content/catalogue/catalogue.h"
#include "core/staff/member.h"
#include "features/emergency/alarm.h"

/* Returns the member's name as staff of `station` may see it, where "" is all stations. A warden
 * (楼栋长) is a resident, so another station learns only the role. */
const char *alarm_names_show(const struct member *member, const char *station, enum lang lang);
/* At the hub: appends ,"names":{ID:NAME,…} for the staff whom the alarm mentions to `body`, the
 * alarm's JSON for the kiosks of station `to`. Appends nothing if there are no names. */
void alarm_names_put(struct store *store, const struct alarm *alarm, const char *to,
                     struct buf *body);
/* At a kiosk, inside a batch: stores the names that alarm_names_put added to an alarm's row. */
void alarm_names_merge(struct store *store, const struct json_t *body);
/* Looks up a staff member's name by id. Returns false, and leaves `out` empty, if neither a local
 * account nor a replicated alarm has supplied it. */
bool alarm_names_find(struct store *store, const char *member, char out[MEMBER_NAME_SIZE]);

struct alarm_origin {
    struct text name, area, address;
};

/* Returns the details of the station where the alarm was raised. An older hub sends a neighbour
 * none: the name is then the station's id, and the rest is empty. */
struct alarm_origin alarm_names_find_origin(struct store *store, const struct catalogue *catalogue,
                                            const struct alarm *alarm, struct arena *arena);
bool alarm_names_is_at_origin(const struct alarm *alarm, const struct alarm_origin *origin);

#endif
