/* Shows the text of a page, service or form that the search has found, for staff to read out or
 * print. */
#ifndef HUB_WEB_READING_READING_H
#define HUB_WEB_READING_READING_H

#include "core/content/catalogue/search_items.h"
#include "hub/web/counter_private.h"

/* Returns the address at which the item's text is shown, or NULL if it has no text to read. */
const char *reading_make_address(struct html *html, const char *station,
                                 const struct search_item *item);
/* Shows the page at a URL from reading_make_address. `name` is the value of that URL's parameter
 * `read`. */
enum counter_next reading_show(struct turn *turn, const char *name);

#endif
