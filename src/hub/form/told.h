/* A ticket's place, cost and other instructions on a web page. */
#ifndef HUB_FORM_TOLD_H
#define HUB_FORM_TOLD_H

#include "features/tickets/description.h"
#include "hub/html/components.h"

/* Writes the ticket's place, cost and other instructions into an open <dl>. Returns the ticket's
 * warning or "", so that the caller can show it more prominently. */
const char *told_put_facts(struct html *html, const struct ticket_view *view);
/* Returns the warning that the form attaches to one of the options chosen in an open request, or
 * "". */
const char *told_read_warning(struct store *store, const struct ticket_reading *reading);

#endif
