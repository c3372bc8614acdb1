/* Form submissions (entries) that a staff phone's browser queues until it is online
 * (phone/outbox.js). The browser gives each a random name, in the form's field `entry`. The op's id
 * is derived from that name and the staff member alone, so an entry is one op however often it is
 * sent, and under whichever login. */
#ifndef HUB_WEB_OUTBOX_H
#define HUB_WEB_OUTBOX_H

#include "hub/web/counter_private.h"

/* If the posted form is one that the browser had queued offline, sets `*id` to the op id derived
 * from its name. Otherwise leaves `*id` alone. */
void outbox_name_op(const struct turn *turn, struct op_id *id);
/* Responds to /entry/NAME with the state of a queued form submission, as JSON. It is {} without a
 * login. Otherwise it has `member`, the CSRF `token`, and `state`, which is "unknown", "accepted"
 * or "refused"; a refusal also has `why`. With the query parameter `quiet`, the script reports the
 * outcome itself, so the next page does not. */
turn_handler outbox_answer_state;
/* Writes the hidden box in which phone/outbox.js lists the form submissions that are waiting for a
 * connection. */
void outbox_put_box(struct html *html);

#endif
