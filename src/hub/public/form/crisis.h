/* Writes the help that the search and the forms show when a visitor's words suggest a personal
 * crisis. Each phone number in it is a link that dials it. The page needs public_crisis_css. */
#ifndef HUB_PUBLIC_FORM_CRISIS_H
#define HUB_PUBLIC_FORM_CRISIS_H

#include "hub/public/form/form.h"
#include "hub/public/frame/visit.h"
#include "service/search/crisis.h"

void public_crisis_put(struct public_visit *visit, enum crisis crisis);

/* Returns whether the form answers in `intent` are a cry for help that will alert staff. */
bool public_crisis_is_cry(const struct intent *intent);

/* Writes an empty container for the crisis help, which crisis.js fills while the visitor types. */
void public_crisis_put_in_form(struct public_visit *visit, const struct phone_form *form);
/* Writes an empty container for crisis help, which crisis.js fills while the visitor types in the
 * field `name` of a ticket's page. Unlike a form, that page must not reveal the kind of request. */
void public_crisis_put_for_field(struct public_visit *visit, const char *name, bool answers_event);
/* Handles a request in which crisis.js posts typed text: responds with the markup of the crisis
 * help, or with an empty body if the text suggests no crisis. The text is not stored. */
enum route_next public_crisis_answer_check(struct public_visit *visit);
/* Returns the crisis help for a request that was just submitted, or empty markup. The visitor must
 * have the ticket's signed token. `unsent` is NULL, or a message that the visitor has just tried
 * and failed to add to the request. */
struct markup public_crisis_format_sent(struct public_visit *visit, const char *ticket,
                                        const char *unsent);

#endif
