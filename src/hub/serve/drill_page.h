/* The page behind an alarm drill's link. It has the same address and form as a real alarm's page
 * (hub/serve/alarm_page.h), but looks different. */
#ifndef HUB_SERVE_DRILL_PAGE_H
#define HUB_SERVE_DRILL_PAGE_H

#include "hub/serve/alarm_page.h"

/* Returns false, and writes nothing, unless the request's `alarm` is a drill's id. */
bool drill_page_write(struct arena *arena, struct store *reader,
                      const struct alarm_page_request *request, struct hub_page *out);

#endif
