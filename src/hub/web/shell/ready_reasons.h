/* The ready-made reasons that staff choose from when they call off a session or open a colleague's
 * request. */
#ifndef HUB_WEB_SHELL_READY_REASONS_H
#define HUB_WEB_SHELL_READY_REASONS_H

#include "core/i18n/msg.h"
#include "core/i18n/msg/staff.h"

/* The number of ready-made reasons for calling a session off, and the buffer size for a typed
 * reason. */
enum { OFF_WHYS = MSG_STAFF_OFF_WHY_5 - MSG_STAFF_OFF_WHY_1 + 1, OFF_OWN_SIZE = 301 };

/* The ready-made reasons for opening a colleague's request, numbered from 1. The last one is for
 * ringing the resident to ask how it went. */
enum { OPEN_WHY_TO_RING = MSG_STAFF_WHY_3 - MSG_STAFF_WHY_1 + 2 };
static inline enum msg open_why(int why)
{
    return why == OPEN_WHY_TO_RING ? MSG_STAFF_WHY_TO_RING : (enum msg)(MSG_STAFF_WHY_1 + why - 1);
}

#endif
