/* The page 使用情况 (usage), which says whether the kiosks are used, and for what. It covers all
 * stations at which the signed-in staff member works, and links to no individual request or
 * booking. */
#ifndef HUB_WEB_USE_USE_H
#define HUB_WEB_USE_USE_H

#include "features/kiosk_use/totals.h"
#include "hub/web/counter_private.h"

/* The query may have `period`, a month such as 2027-01. */
turn_handler use_show;

/* station_card.c: writes the card of one station. */
void use_put_station(struct html *html, const struct use_question *question,
                     const struct use_station *use);

#endif
