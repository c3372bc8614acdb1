/* The one search of the top bar. */
#ifndef HUB_WEB_SEARCH_SEARCH_H
#define HUB_WEB_SEARCH_SEARCH_H

#include "hub/web/counter_private.h"

/* Takes the form's field "find", and leads to the results or straight to a scanned request. */
turn_handler search_take;
/* /search[?q=WORDS[&kind=KIND[&page=N]]], where WORDS is encrypted (hub/web/typed.h). */
turn_handler search_show;

#endif
