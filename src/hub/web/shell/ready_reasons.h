/* The reasons from which staff choose on the web page. */
#ifndef HUB_WEB_SHELL_READY_REASONS_H
#define HUB_WEB_SHELL_READY_REASONS_H

#include "core/i18n/msg.h"
#include "core/i18n/msg/staff.h"

/* Ready sentences for a session that is called off, and the size of one's own. */
enum { OFF_WHYS = MSG_STAFF_OFF_WHY_5 - MSG_STAFF_OFF_WHY_1 + 1, OFF_OWN_SIZE = 301 };

/* Ready reasons for opening what is not one's own, from 1; the last one is for who rings up to ask
 * how it went. */
enum { OPEN_WHY_TO_RING = MSG_STAFF_WHY_3 - MSG_STAFF_WHY_1 + 2 };
static inline enum msg open_why(int why)
{
    return why == OPEN_WHY_TO_RING ? MSG_STAFF_WHY_TO_RING : (enum msg)(MSG_STAFF_WHY_1 + why - 1);
}

#endif
