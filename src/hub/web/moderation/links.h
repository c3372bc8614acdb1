/* The links from a request's page to the pages of features/moderation. */
#ifndef HUB_WEB_MODERATION_LINKS_H
#define HUB_WEB_MODERATION_LINKS_H

#include "hub/web/counter_private.h"

/* Writes the moderation links that the staff member can use now. */
void moderation_put_links(const struct turn *turn, struct html *html, const char *ticket);
void moderation_put_menu_item(const struct turn *turn, struct html *html, const char *ticket);

#endif
