/* Visitors choose their time in the events that have turns. Kiosks that are offline or older ask
 * for none. Nobody looks at which times are free, so many choose one that has gone. */
#ifndef SYSTEM_SIM_CHOSEN_TIMES_H
#define SYSTEM_SIM_CHOSEN_TIMES_H

#include "programme.h"
#include "world.h"

/* Now and then replaces the pick by a session with turns. `kiosk` is NULL for a phone. */
void chosen_times_offer(struct world *world, struct kiosk_node *kiosk, struct session_pick *pick);
/* Returns the time that a visitor chooses in this session, or 0. */
instant chosen_times_pick(struct world *world, const struct kiosk_node *kiosk,
                          const struct session_ref *ref);
/* No two visitors have the same last place in a turn. It may be called at any time. */
void chosen_times_look(struct world *world);
/* Everybody still has the time that she was told. */
void chosen_times_check(struct world *world);

#endif
