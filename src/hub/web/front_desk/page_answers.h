/* What a booking's holder has answered to the event's questions, for staff. */
#ifndef HUB_WEB_FRONT_DESK_PAGE_ANSWERS_H
#define HUB_WEB_FRONT_DESK_PAGE_ANSWERS_H

#include "hub/html/components.h"

struct participant;
struct turn;

/* Returns the markup of the corrections that the booking's holder has sent and staff have not yet
 * handled, with a link for handling them. */
struct markup page_markup_corrections(struct html *html, const struct participant *one);
/* Returns the card with the holder's answers to the event's questions, for the booking's staff
 * page. It is empty if the event asks nothing, or if the staff member may not read the answers. */
struct markup page_markup_answers(struct turn *turn, struct html *html, const char *session,
                                  const char *ticket);

#endif
