/* The frame around every page: the side navigation, the top bar, the alerts and the phone's tabs.
 *
 * An element with an id and the attribute data-live is kept up to date by shell/live.js. */
#ifndef HUB_WEB_FRAME_H
#define HUB_WEB_FRAME_H

#include "hub/web/counter_private.h"

/* Writes the frame and opens <main> with these classes. The title is for the browser's tab, and
 * must hold nothing personal; NULL: the name of the navigation's entry. */
void frame_begin(struct turn *turn, struct html *html, const char *title, const char *classes);
/* The same for a wizard, which writes its own side bar in place of the navigation and the top bar.
 * frame_end_side adds the guide, the language and signing out to that bar. Alerts still show. */
void frame_begin_side(struct turn *turn, struct html *html, const char *title);
void frame_end_side(const struct turn *turn, struct html *html, const char *classes);
/* Opens a page that reads no records, in case the frame is what crashes. Its script fetches the
 * alerts. */
void frame_begin_bare(const struct turn *turn, struct html *html);
/* Closes <main>, and makes the page the answer. */
enum counter_next frame_end(struct turn *turn, struct html *html);

/* The whole navigation and the member's own menu as a page, for phones. */
enum counter_next frame_show_more(struct turn *turn);
/* Lists the pages of the route's entry. */
enum counter_next frame_show_overview(struct turn *turn);

#endif
