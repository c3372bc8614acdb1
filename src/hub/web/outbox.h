/* Entries that a browser keeps until it has a signal (phone/outbox.js). The browser gives each a
 * random name, in the form's field `entry`. The op's id comes from that name and the member alone,
 * so an entry is one op however often it is sent, and under whichever login. */
#ifndef HUB_WEB_OUTBOX_H
#define HUB_WEB_OUTBOX_H

#include "hub/web/counter_private.h"

/* Sets the id of the op if the turn's form is such an entry, and otherwise leaves it alone. */
void outbox_name_op(const struct turn *turn, struct op_id *id);
/* Answers /entry/NAME with JSON: {} without a login, and otherwise `member`, `token` for forms, and
 * `state`, which is "unknown", "accepted" or "refused"; with a refusal, `why`. With the query
 * `quiet` the script reports the outcome itself, so the next page does not. */
turn_handler outbox_answer_state;
/* Writes the hidden box in which the script says what is waiting. */
void outbox_put_box(struct html *html);

#endif
