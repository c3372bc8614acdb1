/* The printable reply to the office that sent a request, at /matter/NUMBER/sheet. It has the
 * request's history, result and photos, but no contact details. An internal note is included only
 * if the URL has a parameter "note" followed by its op's number. Text that went only to the lead of
 * merged requests is likewise included by "words" and the op's number. */
#ifndef HUB_WEB_REQUESTS_REPLY_SHEET_H
#define HUB_WEB_REQUESTS_REPLY_SHEET_H

#include "hub/web/requests/reply_sheet_links.h"

void reply_sheet_put(const struct request_view *view);

#endif
