/* Menus of links that choose what a page of figures is about. A choice opens its page at once, also
 * without a script, so a menu never names another period than the numbers below it. */
#ifndef HUB_WEB_FIGURES_PERIOD_MENU_H
#define HUB_WEB_FIGURES_PERIOD_MENU_H

#include "features/stats/indicators/months.h"
#include "hub/web/shell/html.h"

/* Each link is `address`, which ends in ? or &, followed by period=WORD. */
void period_menu_put(struct html *html, struct months chosen, const char *address);
/* The same with station=ID, for all stations and for each. `chosen` is "" for all. */
void period_menu_put_stations(struct html *html, const char *chosen, const char *address);

#endif
