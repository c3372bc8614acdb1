/* The parameters, besides the path, in the URL of a ledger's page (a staff page that a feature
 * supplies). The page's forms hold the same parameters. */
#ifndef HUB_WEB_LEDGER_ADDRESS_H
#define HUB_WEB_LEDGER_ADDRESS_H

#include "hub/html/markup.h"

struct turn;

/* The parameters of a ledger page's URL. None of the strings is NULL. */
struct ledger_address {
    const char *list; /* the path of the whole page */
    /* the link target (`go`) of the row that has opened a page within the list, or "" if none
     * has */
    const char *open;
    const char *inner; /* the path of that inner page, which may have navigated further since */
    const char *find;  /* the encrypted words of the search field (hub/web/forms/typed.h) */
    const char *ticks; /* the name of the saved selection of ticked rows */
};

/* Reads the parameters from the request, whose page or form is at this path. Malformed ones are
 * left out. */
struct ledger_address ledger_address_read(const struct turn *turn, const char *path);
/* Returns `query`, which is "" or "?…", with all fields of `address` except `list` added as
 * parameters. */
const char *ledger_address_query(struct arena *arena, const struct ledger_address *address,
                                 const char *query);
/* Returns the link for this address. `more` is "" or NAME=VALUE. The link makes the browser scroll
 * to the page that is open within the list. */
const char *ledger_address_link(struct arena *arena, const struct ledger_address *address,
                                const char *query, const char *more);
/* Returns the address of the same list, with no page open inside it and no rows ticked. */
struct ledger_address ledger_address_closed(const struct ledger_address *address);
/* Writes `address` as hidden fields of a form. `is_inner` says that the form is on the page that is
 * open within the list, not on the list itself. */
void ledger_address_put(struct html *html, const struct ledger_address *address, bool is_inner);

#endif
