/* Alerts for residents who show no sign of life: a curtain that stays shut, or a missed call. All
 * of a station's alerts are one incident, so that a morning on which nobody made the calls starts
 * one escalation ladder and not twenty. An unanswered door does not end an alert, but makes it more
 * urgent. The ladder pauses while every alert is taken. The table care_alert only caches the last
 * result of care_stand. Hub only, in a batch. */
#ifndef FEATURES_ESCALATION_CARE_ALERT_H
#define FEATURES_ESCALATION_CARE_ALERT_H

#include "base/arena.h"
#include "core/store/store.h"

/* A timer whose key is a resident's id. It fires when the passing of time changes the state of that
 * resident's care case. */
#define CARE_ALERT_DUE "care_case"

enum care_alert_change { CARE_ALERT_SAME, CARE_ALERT_EASED, CARE_ALERT_NEW, CARE_ALERT_KNOCKED };

/* Updates one resident's alert and returns how it changed. If it changed, `station` gets the
 * resident's station. */
enum care_alert_change care_alert_check(struct store *store, const char *person, instant now,
                                        char station[KIOSK_ID_SIZE]);
/* Updates the alert of every resident with an open care file at the station. Returns whether there
 * is a new alert. */
bool care_alert_scan(struct store *store, const char *station, instant now);
/* Drops the station's alerts that have ended. Returns whether one has begun to ring again. */
bool care_alert_verify(struct store *store, const char *station, instant now);
/* Returns whether the request is a building rep's report of an unanswered door, and somebody has
 * since reached the resident or is on the way. The request then stays open, but no staff are
 * alerted. Somebody who took the care case before the report counts only if `has_rung`, that is,
 * once the report has alerted staff. */
bool care_alert_covers_report(struct store *store, const char *ticket, bool has_rung, instant now);
/* Lists, in the arena, the staff members assigned to the residents whose alert nobody has taken.
 * Returns how many. */
size_t care_alert_list_stewards(struct store *store, const char *station, struct arena *arena,
                                const char ***out);
/* Lists the staff to alert besides the residents' assigned ones: those who are due to phone a
 * resident with an untaken alert today, and those whose time to report a result has run out.
 * Returns how many. */
size_t care_alert_list_callers(struct store *store, const char *station, instant now,
                               struct arena *arena, const char ***out);
/* Counts the residents whose failed contact attempt staff have undone within the last day, and who
 * have not been reached since. Their alerts have ended without any sign of life. */
int64_t care_alert_count_mistakes(struct store *store, const char *station, instant now);
/* Returns whether any resident has given a sign of life since staff last undid a care entry. If so,
 * that is what ended the alerts, and not the undo. */
bool care_alert_has_later_news(struct store *store, const char *station, instant now);

#endif
