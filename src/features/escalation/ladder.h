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

/* After this many rounds, everybody has been called. */
enum { LADDER_FIRST_ROUNDS = 3 };

/* The seconds between this round and the next. */
instant ladder_wait_after(const struct escalation *settings, int64_t round);
/* Sends one round through the context's outlet without storing a ladder, and returns that wait. */
instant ladder_play_round(const struct message_context *context, const struct incident *incident,
                          struct message_round *round);

/* Has the ladder look at the incident before the hub's step ends. */
void ladder_wake(struct store *store, const char *topic, const char *ref);
/* The same, but only if staff have been told of this incident. */
void ladder_wake_known(struct store *store, const char *topic, const char *ref);
/* The same for an incident that has grown: a ladder past its first rounds begins again. */
void ladder_renew(struct store *store, const char *topic, const char *ref);
/* The same for one that has become more urgent: its ladder begins again in any case. */
void ladder_restart(struct store *store, const char *topic, const char *ref);
/* The same for an alarm that a visitor has asked for again: all who were called are called anew. */
void ladder_repeat(struct store *store, const char *alarm);
/* Wakes every running ladder, and begins one for what has been waiting for less than a day. */
void ladder_wake_all(struct store *store, instant now);
/* Wakes the ladders of taken alarms, because an account may have ended. */
void ladder_wake_taken(struct store *store);
/* Gives a next step to every open alarm and care alert that has none, as after an upgrade. */
void ladder_adopt(struct store *store, instant now);
/* A message about the incident has ended; if it failed, others may have to be called. */
void ladder_note_outcome(struct store *store, const char *topic, const char *ref);

void ladder_run(struct store *store, const struct due_row *due, instant now);
void ladder_forget(struct store *store, instant before);

#endif
