/* The staff page that shows when each room is booked or free, for a day or a week. */
#ifndef HUB_WEB_ROOMS_ROOMS_H
#define HUB_WEB_ROOMS_ROOMS_H

#include "hub/web/counter_private.h"

/* Shows the rooms page. Its query may have `day`, `week`, `station`, and the `resident` for whom
 * staff are booking. */
turn_handler rooms_show;

#endif
