/* A ticket's place, cost and other instructions on a web page. */
#ifndef HUB_FORM_TOLD_H
#define HUB_FORM_TOLD_H

#include "features/tickets/description.h"
#include "hub/html/components.h"

/* Writes them into an open <dl>. Returns the warning or "", which the caller gives a better place.
 */
const char *told_put_facts(struct html *html, const struct ticket_view *view);
/* Returns the warning that an answer of an open request carries, or "". */
const char *told_read_warning(struct store *store, const struct ticket_reading *reading);

#endif
