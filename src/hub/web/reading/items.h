/* Lists the pages, services and forms of a station that cover some typed words. */
#ifndef HUB_WEB_READING_ITEMS_H
#define HUB_WEB_READING_ITEMS_H

#include <jansson.h>

#include "hub/web/counter_private.h"

struct search_wish {
    const char *station, *typed;
    size_t most;
    bool may_edit;
    /* also list items that merely contain the words, which a kiosk leaves out */
    bool wants_mentions;
    const json_t *known; /* the set of KIND/ID that the page lists already; may be NULL */
};
/* Writes a row for each item that the kiosk's search would find, except notices, which may have
 * expired. */
void search_put_items(struct turn *turn, struct html *html, const struct search_wish *wish);
/* Writes one row of search results. `address` may be NULL. */
void search_put_row(struct html *html, const char *title, const char *address, const char *line);

#endif
