/* The link from a request's facts to the page that corrects them. */
#ifndef HUB_WEB_REQUESTS_AMEND_LINK_H
#define HUB_WEB_REQUESTS_AMEND_LINK_H

#include "hub/web/counter_private.h"

/* Returns the link, or empty markup if the member may not correct the request. */
struct markup request_format_amend_link(const struct turn *turn, struct html *html,
                                        const char *ticket, enum msg label);
/* Like request_format_amend_link, but as a button, for use beside a message that the resident has
 * added. */
struct markup request_format_amend_button(const struct turn *turn, struct html *html,
                                          const char *ticket, enum msg label);

#endif
