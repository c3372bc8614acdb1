/* Visitors choose their time in events that are divided into turns (time slots). Kiosks that are
 * offline or older offer no choice. The visitors do not look at which times are free, so many
 * choose one that is taken. */
#ifndef SYSTEM_SIM_CHOSEN_TIMES_H
#define SYSTEM_SIM_CHOSEN_TIMES_H

#include "programme.h"
#include "world.h"

/* Now and then replaces the visitor's chosen session by one that has time slots. `kiosk` is NULL
 * for a phone. */
void chosen_times_offer(struct world *world, struct kiosk_node *kiosk, struct session_pick *pick);
/* Returns the time that a visitor chooses in this session, or 0. */
instant chosen_times_pick(struct world *world, const struct kiosk_node *kiosk,
                          const struct session_ref *ref);
/* Checks that the last place in a time slot was not given to two visitors. It may be called at any
 * point of a simulation run. */
void chosen_times_look(struct world *world);
/* Checks that every visitor still has the time that she was told. */
void chosen_times_check(struct world *world);

#endif
