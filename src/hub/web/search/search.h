/* The one search of the top bar. */
#ifndef HUB_WEB_SEARCH_SEARCH_H
#define HUB_WEB_SEARCH_SEARCH_H

#include "hub/web/counter_private.h"

/* Redirects to the results for the form's field "find", or straight to a request whose slip was
 * scanned. */
turn_handler search_take;
/* /search[?q=WORDS[&kind=KIND[&page=N]]], where WORDS is encrypted (hub/web/forms/typed.h).
 * /search?call=OP searches for the number that came with this call for staff. */
turn_handler search_show;

#endif
