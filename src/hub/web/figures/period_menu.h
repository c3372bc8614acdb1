/* Menus of links that choose the period or station of a page of figures. A choice opens its page at
 * once, even without JavaScript, so a menu never names a different period than the numbers below
 * it. */
#ifndef HUB_WEB_FIGURES_PERIOD_MENU_H
#define HUB_WEB_FIGURES_PERIOD_MENU_H

#include "features/stats/indicators/months.h"
#include "hub/web/shell/html.h"

/* Writes the menu of periods. Each link is `address`, which ends in ? or &, followed by
 * period=WORD. */
void period_menu_put(struct html *html, struct months chosen, const char *address);
/* Writes the menu of stations, with links that end in station=ID. `chosen` is "" for all
 * stations. */
void period_menu_put_stations(struct html *html, const char *chosen, const char *address);

#endif
