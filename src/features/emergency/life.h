/* A request whose urgency means danger to life raises an alarm (alarm.h), whose id is that of the
 * op that reported it. The alarm then sounds, calls staff and is followed like any other. A kiosk
 * raises it without a network, and the hub also raises it for kiosks of earlier releases. The
 * verdict records this, so a rebuild raises the same alarms, and none for an older log.
 *
 * The alarm belongs to the request's whole group, if duplicates are merged. These moves of a person
 * act on it: `take` takes it, `work` is the arrival, and `done` closes it. No move of a partner
 * or a system does so. It rings again if the request leaves its taker before she has arrived.
 * A request that is opened again, or is given such an urgency, raises a new one. A danger that an
 * earlier release has left open gets its alarm after the upgrade, or else when it is merged. */
#ifndef FEATURES_EMERGENCY_LIFE_H
#define FEATURES_EMERGENCY_LIFE_H

#include "base/arena.h"
#include "features/emergency/alarm.h"

/* Whether an op `file` with this body reports danger to life. The body may be any text. */
bool life_is_reported(const struct catalogue *catalogue, const char *body);

/* Lists the danger-to-life alarms of the request and of those merged with it, open ones first and
 * then the newest. Returns how many. */
size_t life_list(struct store *store, const char *ticket, struct arena *arena, struct alarm **out);
/* At the hub: lists the open discreet alarms that this staff member may respond to, which
 * alarm_list leaves out. Returns how many. */
size_t life_list_discreet(struct store *store, const struct member *member, struct arena *arena,
                          struct alarm **out);
/* Returns whether an op of this kind can take any number of requests away from one member. */
static inline bool life_is_hand_over(enum op_kind kind)
{
    return kind == OP_HAND_OVER || kind == OP_MEMBER || kind == OP_RELEASE;
}
/* At the hub, after an op has been applied: lists the alarms that it may have raised or changed by
 * acting on a request. Returns how many. */
size_t life_list_moved(struct application *a, struct arena *arena, struct alarm **out);

/* Returns whether a request of this kind has raised an alarm at the station that is still open and
 * less than a day old. */
bool life_is_open(struct store *store, const char *station, const char *kind, instant now);
/* Returns whether a member of the public raised this alarm while an earlier one of the same kind,
 * less than a day old, is still open at the station. */
bool life_is_repeat(struct store *store, const struct alarm *alarm);

#endif
