/* Lists the pages, services and forms of a station that cover some typed words. */
#ifndef HUB_WEB_READING_ITEMS_H
#define HUB_WEB_READING_ITEMS_H

#include <jansson.h>

#include "hub/web/counter_private.h"

struct search_wish {
    const char *station, *typed;
    size_t most;
    bool may_edit;
    bool wants_mentions; /* also lists what merely has the words, which a kiosk leaves out */
    const json_t *known; /* the set of KIND/ID that the page lists already; may be NULL */
};
/* Writes a row for each thing that a kiosk would find, except notices, which may be over. */
void search_put_items(struct turn *turn, struct html *html, const struct search_wish *wish);
/* Writes one such row. `address` may be NULL. */
void search_put_row(struct html *html, const char *title, const char *address, const char *line);

#endif
