/* In every third simulation run, a manager creates, changes and removes activities and forms in the
 * content editor, and takes publications back, while visitors book and file what she has
 * published. */
#ifndef SYSTEM_SIM_EDITORS_H
#define SYSTEM_SIM_EDITORS_H

#include "core/content/load/content.h"

#include "programme.h"
#include "world.h"

/* Now and then makes one publication or take-back at the hub, which must be up. */
void editors_act(struct world *world);
/* Makes an editor change paragraphs and tiles, at the hub or at a kiosk, which may be offline. */
void editors_work_together(struct world *world, struct rng *rng);
/* Each publication by editors_work_together writes a unique word into the content. Checks that no
 * such word stays after its publication has ended, unless that was reported. */
void editors_check(struct world *world);
/* Publishes a new object, given as JSON, at the hub. */
void editors_create(struct world *world, enum content_kind kind, const char *json);
/* These sometimes replace the session or form that a simulated visitor has picked by one that the
 * editors made and this kiosk offers. */
void editors_offer_session(struct world *world, struct kiosk_node *kiosk, instant now,
                           struct session_pick *pick);
void editors_offer_form(struct world *world, struct kiosk_node *kiosk, struct request_pick *pick);

#endif
