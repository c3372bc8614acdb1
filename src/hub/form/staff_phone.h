/* Recognises a staff member's phone, so that a slip scanned with that phone opens the staff pages.
 * A slip's code leads to the resident's page, which the cookie of a staff login does not reach. So
 * hub/web/front_desk/scan.js leaves a mark on a phone, and the ticket's page sends a scan from such
 * a phone to the staff pages. The mark is no secret and gives no right. */
#ifndef HUB_FORM_STAFF_PHONE_H
#define HUB_FORM_STAFF_PHONE_H

#include <string.h>

#include "core/pages/web_root.h"

#define STAFF_PHONE_MARK "yizhan_staff_phone=1"
/* Behind COUNTER_ROOT. NUMBER.TOKEN follows. */
#define STAFF_PHONE_SCAN "/scan/"

/* `cookies` is the header Cookie, or NULL. */
static inline bool staff_phone_is_marked(const char *cookies)
{
    return cookies != nullptr && strstr(cookies, STAFF_PHONE_MARK) != nullptr;
}

#endif
