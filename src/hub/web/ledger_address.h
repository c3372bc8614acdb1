/* The parameters, besides the path, in the URL of a ledger's page (a staff page that a feature
 * supplies). The page's forms hold the same parameters. */
#ifndef HUB_WEB_LEDGER_ADDRESS_H
#define HUB_WEB_LEDGER_ADDRESS_H

#include "hub/html/markup.h"

struct turn;

/* No text is NULL. */
struct ledger_address {
    const char *list;  /* the path of the whole page */
    const char *open;  /* the `go` of the part that has opened a page within it; "": none has */
    const char *inner; /* the path of that page, which may have led on since */
    const char *find;  /* the encrypted words of the search field (hub/web/forms/typed.h) */
    const char *ticks; /* names the draft that holds the ticked rows */
};

/* Of the request, whose page or form is at this path. Whatever is malformed is left out. */
struct ledger_address ledger_address_read(const struct turn *turn, const char *path);
/* Adds all but `list` to `query`, which is "" or "?…". */
const char *ledger_address_query(struct arena *arena, const struct ledger_address *address,
                                 const char *query);
/* `more` is "" or NAME=VALUE. A browser scrolls to the page that is open within. */
const char *ledger_address_link(struct arena *arena, const struct ledger_address *address,
                                const char *query, const char *more);
/* The same list with nothing open and nothing ticked. */
struct ledger_address ledger_address_closed(const struct ledger_address *address);
/* Writes the hidden fields of a form, which is on the inner page or on the list. */
void ledger_address_put(struct html *html, const struct ledger_address *address, bool is_inner);

#endif
