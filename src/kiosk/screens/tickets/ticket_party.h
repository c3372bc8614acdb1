/* The outside party that has a request, on its ticket's page. */
#ifndef KIOSK_SCREENS_TICKETS_TICKET_PARTY_H
#define KIOSK_SCREENS_TICKETS_TICKET_PARTY_H

#include "kiosk/layout/chrome.h"

/* Says who has it and how far they are, or nothing. */
void ticket_put_party(const struct canvas *canvas, struct column *column);
/* A party accepts too, so the step in which the station accepted must then say whose it is. */
bool ticket_had_job(const struct lookup_ticket *ticket);
/* Whether the latest step says that the party's work is not mended. */
bool ticket_was_disputed(const struct lookup_ticket *ticket);

#endif
