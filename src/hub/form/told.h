/* A ticket's instructions (service/public/instructions.h) on a web page. */
#ifndef HUB_FORM_TOLD_H
#define HUB_FORM_TOLD_H

#include "hub/html/components.h"
#include "service/public/instructions.h"

/* Writes them into an open <dl>. Returns the warning or "", which the caller gives a better place.
 */
const char *told_put_facts(struct html *html, const struct ticket_view *view);

#endif
