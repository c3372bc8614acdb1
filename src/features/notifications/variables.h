/* Fills the variables of the one template that a channel has registered, from a queued message,
 * which has all the values that any template may need. */
#ifndef FEATURES_NOTIFICATIONS_VARIABLES_H
#define FEATURES_NOTIFICATIONS_VARIABLES_H

#include "features/notifications/templates.h"

/* Fills the message's variables from `json`, which is [["name","value"],…]. Without a template, the
 * message gets these pairs as they are. `what` also gets "kind", "where" and "waited", as far as it
 * has room. `when` is the date with the time. In a text, "written" replaces `what`. */
void variables_fill(const struct message_template *template, const char *json, struct arena *arena,
                    struct messaging_message *message);
/* Returns the name of the optional template that the variable "rather" names, in its text or call
 * form according to `way`, or NULL. That template is preferred to the one under which the message
 * is queued. */
const char *variables_preferred_template(const char *json, enum messaging_way way,
                                         struct arena *arena);
/* Returns whether two messages' variables differ at most in how long the matter has been
 * waiting. */
bool variables_say_the_same(const char *first_json, const char *second_json, struct arena *arena);

#endif
