/* What a ticket's page says about corrections (correction.h). */
#ifndef HUB_PUBLIC_TICKET_CORRECTED_H
#define HUB_PUBLIC_TICKET_CORRECTED_H

#include "hub/public/ticket/parts.h"

/* Writes the button that expands the links to those of the ticket's form answers that can be
 * corrected. */
void ticket_put_corrections(struct ticket_work *work);
/* Returns a sentence that confirms the correction that this phone has just sent, or NULL. */
const char *ticket_say_corrected(const struct ticket_work *work);

#endif
