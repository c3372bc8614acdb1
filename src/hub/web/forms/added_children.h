/* Asks for and stores the children's names when staff add children to a booking. Each name becomes
 * an OP_ENTRUST, as at a kiosk (features/booking/collect.h), in the same transaction as the
 * booking's change. */
#ifndef HUB_WEB_FORMS_ADDED_CHILDREN_H
#define HUB_WEB_FORMS_ADDED_CHILDREN_H

#include <jansson.h>

#include "hub/html/markup.h"

struct turn;

/* Writes a name field for each child that raising the booking to `seats` people adds. `guest` is
 * the booking, as the staff API's query “guest” returns it. */
void added_children_put_fields(struct html *html, const json_t *guest, int64_t seats);
/* Adds the posted names to the job, whose op and ticket must be set. Returns false if a name is
 * missing, too long or repeated, and the next page then says so. */
bool added_children_take(struct turn *turn, int64_t seats);

#endif
