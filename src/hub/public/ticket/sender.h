/* Recognising the browser that made a ticket. */
#ifndef HUB_PUBLIC_TICKET_SENDER_H
#define HUB_PUBLIC_TICKET_SENDER_H

#include "hub/public/ticket/parts.h"

#define SENDER_FIELD "sender"

/* Returns whether the posted form comes from the browser that made the ticket. As proof, kept.js
 * replaces the `data-sender` element with a field that holds the nonce of the original form. */
bool ticket_is_from_sender(const struct ticket_work *work);

#endif
