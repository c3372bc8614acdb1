/* Recognises a staff member's phone, so that a slip scanned with it opens the staff pages. A slip's
 * QR code leads to the resident's page, to which the staff login cookie is not sent. So
 * hub/web/front_desk/scan.js sets a marker cookie, and the ticket's page redirects phones that have
 * it. The marker is no secret and gives no right. */
#ifndef HUB_FORM_STAFF_PHONE_H
#define HUB_FORM_STAFF_PHONE_H

#include <string.h>

#include "core/pages/web_root.h"

#define STAFF_PHONE_MARK "yizhan_staff_phone=1"
/* The path after COUNTER_ROOT for a scanned receipt. TICKET_NUMBER.TOKEN follows it, where the
 * token is the signed part of the QR code. */
#define STAFF_PHONE_SCAN "/scan/"

/* Returns whether the request has the marker cookie of a staff phone. `cookies` is the Cookie
 * header, or NULL. */
static inline bool staff_phone_is_marked(const char *cookies)
{
    return cookies != nullptr && strstr(cookies, STAFF_PHONE_MARK) != nullptr;
}

#endif
