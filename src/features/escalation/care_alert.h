/* The residents of whom there is no sign of life: a curtain that stays shut, or a missed call. All
 * of a station's alerts are one incident, so that a morning on which nobody made the calls starts
 * one ladder and not twenty. An unanswered door does not end an alert, but makes it more urgent.
 * The ladder pauses while every alert is taken. The table only notes what care_stand said last.
 * Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_CARE_ALERT_H
#define FEATURES_ESCALATION_CARE_ALERT_H

#include "base/arena.h"
#include "core/store/store.h"

/* Its key is a resident whose case changes by itself at that time. */
#define CARE_ALERT_DUE "care_case"

enum care_alert_change { CARE_ALERT_SAME, CARE_ALERT_EASED, CARE_ALERT_NEW, CARE_ALERT_KNOCKED };

/* Looks at one resident, and gives the station unless nothing has changed. */
enum care_alert_change care_alert_check(struct store *store, const char *person, instant now,
                                        char station[KIOSK_ID_SIZE]);
/* Looks at every open care file. Returns whether there is a new alert. */
bool care_alert_scan(struct store *store, const char *station, instant now);
/* Drops the station's alerts that have ended. Returns whether one has begun to ring again. */
bool care_alert_verify(struct store *store, const char *station, instant now);
/* Whether the request is a building head's report of an unanswered door, and somebody has since
 * reached the resident or is on the way. The request then stays open, but rings nobody.
 * A taking from before the report counts only when the report has rung once. */
bool care_alert_covers_report(struct store *store, const char *ticket, bool has_rung, instant now);
/* The members who are paired with the residents whose alert is not taken, in the arena. */
size_t care_alert_list_stewards(struct store *store, const char *station, struct arena *arena,
                                const char ***out);
/* The other members who owe those residents' calls today, or whose time for a result has run out.
 */
size_t care_alert_list_callers(struct store *store, const char *station, instant now,
                               struct arena *arena, const char ***out);
/* Counts the residents who have not been reached since a failed attempt that staff have withdrawn
 * within the last day. Their alerts have ended without news of them. */
int64_t care_alert_count_mistakes(struct store *store, const char *station, instant now);
/* Whether there has been news of any resident since staff last withdrew an entry. It is then that
 * news which has ended the alerts, and not the withdrawal. */
bool care_alert_has_later_news(struct store *store, const char *station, instant now);

#endif
