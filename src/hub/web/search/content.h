/* What the search finds besides records: the station's content and ready-made programmes. */
#ifndef HUB_WEB_SEARCH_CONTENT_H
#define HUB_WEB_SEARCH_CONTENT_H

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

/* Writes sections of results. Returns whether there were any. */
bool search_put_content(struct turn *turn, struct html *html, const char *typed);
/* The same for advice on tasks of staff that are hard to find. */
bool search_put_advice(struct turn *turn, struct html *html, const char *typed);

#endif
