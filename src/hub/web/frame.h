/* The frame around every page: the side navigation, the top bar, the alerts and the phone's tabs.
 *
 * An element with an id and the attribute data-live is kept up to date by shell/live.js. */
#ifndef HUB_WEB_FRAME_H
#define HUB_WEB_FRAME_H

#include "hub/web/counter_private.h"

/* Writes a staff page's frame and opens <main> with these classes. The title is for the browser's
 * tab, and must hold nothing personal. If it is NULL, the navigation entry's name is used. */
void frame_begin(struct turn *turn, struct html *html, const char *title, const char *classes);
/* Like frame_begin, for a wizard, which writes its own side bar in place of the navigation and the
 * top bar. frame_end_side adds the links to the guide, the other language and signing out to that
 * bar. Alerts still show. */
void frame_begin_side(struct turn *turn, struct html *html, const char *title);
void frame_end_side(const struct turn *turn, struct html *html, const char *classes);
/* Begins a page whose frame reads no records, for use after a crash that the normal frame may have
 * caused. Its script fetches the alerts. */
void frame_begin_bare(const struct turn *turn, struct html *html);
/* Closes <main>, and sets the page as the HTTP response. */
enum counter_next frame_end(struct turn *turn, struct html *html);

/* Shows the whole navigation and the staff member's own menu as a page, for phones. */
enum counter_next frame_show_more(struct turn *turn);
/* Shows a page that lists the pages under the route's navigation entry. */
enum counter_next frame_show_overview(struct turn *turn);

#endif
