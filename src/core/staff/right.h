/* What the rules of the mechanisms ask about who of staff signed an op: the table of rights
 * (core/domain/member.h) with what this node knows. */
#ifndef CORE_STAFF_RIGHT_H
#define CORE_STAFF_RIGHT_H

#include <stdbool.h>

#include "core/domain/member.h"

struct application;
struct store;

/* Who signed the op; false: nobody, or somebody who signed in no more when it was made. */
bool right_signer(struct application *a, struct member *out);

/* Whether who signed the op may do this with the ticket. The hub's operator, who signs nothing, may
 * do everything. A terminal cannot know who has taken what since it last heard: there the ticket
 * counts as the member's own, and the hub judges the op again. A confidential one does not, because
 * its owner can read the kiosk's copy before the hub has judged anything. */
bool right_holds(struct application *a, enum right right, const char *ticket);

/* The same of what happens at a kiosk and is about no ticket yet. */
bool right_holds_at(struct application *a, enum right right, const char *kiosk,
                    bool is_confidential);

/* Why the ticket cannot become that member's: they could not read it, or do not work where it is
 * settled. REASON_NONE: it can, or it is not here. */
enum reason right_to_have(struct store *store, const char *ticket, const struct member *to);
/* The same where an op gives it to them; the hub's operator may give anything. */
enum reason right_to_receive(struct application *a, const char *ticket, const struct member *to);
/* … and of all that somebody has taken and not settled; `which` is the first that cannot go. */
enum reason right_to_receive_all(struct application *a, const char *from, const struct member *to,
                                 char which[TICKET_SIZE]);

#endif
