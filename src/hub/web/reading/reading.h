/* The text of a page, service or form that the search has found, to read out or to print. */
#ifndef HUB_WEB_READING_READING_H
#define HUB_WEB_READING_READING_H

#include "core/content/catalogue/search_items.h"
#include "hub/web/counter_private.h"

/* Returns NULL if the item has no text to read. */
const char *reading_make_address(struct html *html, const char *station,
                                 const struct search_item *item);
/* Answers such an address, whose parameter `read` is `name`. */
enum counter_next reading_show(struct turn *turn, const char *name);

#endif
