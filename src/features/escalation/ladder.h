/* The ladder calls more and more people to an incident until somebody takes it:
 *
 *   round 0   the station's robots and webhooks, and whoever is on duty
 *   round 1   also the manager
 *   round 2   also the neighbouring stations
 *   later     all of them again, for a day; then a reminder every day
 *
 * An alarm is followed until it is closed. If the member who took it does not arrive in time, she
 * is asked once. Without an answer her taking is dropped, and the rounds begin again with round 1.
 *
 * A request that means danger to life has an alarm (features/emergency/life.h). While that is open,
 * the requests of its group have no rounds of their own.
 *
 * In the quiet hours, a request that can wait is posted once and calls nobody until they end. It
 * cannot wait if staff would then have less than an hour to keep its promise.
 *
 * A round goes further at once if it would reach nobody, or if none of its calls gets through. Ops
 * only wake the ladder. It then looks at the incident as it is now, so the order and the number of
 * ops do not matter, and an alarm that arrives together with its end calls nobody. Hub only, in a
 * batch. */
#ifndef FEATURES_ESCALATION_LADDER_H
#define FEATURES_ESCALATION_LADDER_H

#include "core/store/mechanism.h"
#include "core/store/store.h"
#include "features/escalation/message.h"

#define LADDER_DUE "ladder"

/* After this many rounds of an escalation, everybody has been alerted, including the manager and
 * the neighbouring stations. */
enum { LADDER_FIRST_ROUNDS = 3 };

/* Returns the seconds to wait between this round of alerts and the next. */
instant ladder_wait_after(const struct escalation *settings, int64_t round);
/* Sends one round of alerts through the context's `outlet` without storing any escalation state.
 * Returns the seconds until the next round. */
instant ladder_play_round(const struct message_context *context, const struct incident *incident,
                          struct message_round *round);

/* Schedules a check of the incident's escalation, to run before the hub finishes its current batch
 * of work. */
void ladder_wake(struct store *store, const char *topic, const char *ref);
/* Like ladder_wake, but only if staff have already been told of this incident. */
void ladder_wake_known(struct store *store, const char *topic, const char *ref);
/* Like ladder_wake, for an incident that has grown, as when another care alert is added. An
 * escalation that is past its first rounds begins again. */
void ladder_renew(struct store *store, const char *topic, const char *ref);
/* Like ladder_wake, for an incident that has become more urgent. Its escalation always begins
 * again. */
void ladder_restart(struct store *store, const char *topic, const char *ref);
/* Like ladder_wake, for an alarm whose visitor has asked for help again. Everybody who was called
 * is called again. */
void ladder_repeat(struct store *store, const char *alarm);
/* Schedules a check of every running escalation, and begins one for each incident that has been
 * waiting for less than a day. */
void ladder_wake_all(struct store *store, instant now);
/* Rechecks the escalation of taken alarms, because the account of a member who took one may have
 * ended. */
void ladder_wake_taken(struct store *store);
/* Schedules an escalation for every open alarm and care alert that has none, as after an
 * upgrade. */
void ladder_adopt(struct store *store, instant now);
/* Called when sending a message about the incident has succeeded or failed. After a failure, other
 * staff may have to be alerted. */
void ladder_note_outcome(struct store *store, const char *topic, const char *ref);

void ladder_run(struct store *store, const struct due_row *due, instant now);
void ladder_forget(struct store *store, instant before);

#endif
