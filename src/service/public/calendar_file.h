/* A slip's coming dates as an iCalendar file (RFC 5545). Calendars are shared and synchronised, so
 * the file has no link, slip token or ticket number, and it does not name a confidential
 * programme. */
#ifndef SERVICE_PUBLIC_CALENDAR_FILE_H
#define SERVICE_PUBLIC_CALENDAR_FILE_H

#include "service/public/ticket.h"

/* Whether to offer a calendar file: the visitor has the signed token from the slip's QR code, and a
 * place on a date that is not over. */
bool calendar_file_is_offered(const struct public_ticket *ticket, instant now);
const char *calendar_file_write(struct store *store, const struct public_ticket *ticket,
                                enum lang lang, instant now, struct arena *arena);

#endif
