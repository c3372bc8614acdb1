/* The names of the children for whom staff enlarge a booking. Each name becomes an OP_ENTRUST, as
 * at a kiosk (features/booking/collect.h), in the same transaction as the change. */
#ifndef HUB_WEB_FORMS_ADDED_CHILDREN_H
#define HUB_WEB_FORMS_ADDED_CHILDREN_H

#include <jansson.h>

#include "hub/html/markup.h"

struct turn;

/* Writes a field for each child that a party of `seats` adds. `guest` is the answer to “guest”. */
void added_children_put_fields(struct html *html, const json_t *guest, int64_t seats);
/* Adds the form's names to the job, whose op and ticket are set. False: a name is missing, too long
 * or repeated, and the next page says so. */
bool added_children_take(struct turn *turn, int64_t seats);

#endif
