/* The search in the top bar of the staff pages, which finds records of every kind. */
#ifndef HUB_WEB_SEARCH_SEARCH_H
#define HUB_WEB_SEARCH_SEARCH_H

#include "hub/web/counter_private.h"

/* Redirects to the results for the form's field "find", or straight to a request whose slip was
 * scanned. */
turn_handler search_take;
/* Shows the results at /search[?q=WORDS[&kind=KIND[&page=N]]], where WORDS is the encrypted search
 * text (hub/web/forms/typed.h). /search?call=OP searches for the phone number that a visitor left
 * when calling staff from a kiosk. */
turn_handler search_show;

#endif
