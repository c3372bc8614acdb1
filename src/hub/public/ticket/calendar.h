/* Sends a booking's calendar file, which is at the ticket's address with ?calendar=1. */
#ifndef HUB_PUBLIC_TICKET_CALENDAR_H
#define HUB_PUBLIC_TICKET_CALENDAR_H

#include "hub/public/ticket/parts.h"

/* Returns whether the page is open in WeChat's browser, which cannot hand files to the calendar. */
bool ticket_is_in_wechat(const struct public_visit *visit);
/* Sends the booking's calendar file if the URL asks for it and the visitor may have it. Returns
 * whether it has set the HTTP response. */
bool ticket_send_calendar(struct ticket_work *work);

#endif
