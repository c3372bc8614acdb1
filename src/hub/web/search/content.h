/* The results of the staff's search other than records: the station's content and ready-made
 * programmes. */
#ifndef HUB_WEB_SEARCH_CONTENT_H
#define HUB_WEB_SEARCH_CONTENT_H

#include "hub/web/counter_private.h"

/* Writes sections of results. Returns whether there were any. */
bool search_put_content(struct turn *turn, struct html *html, const char *typed);
/* Like search_put_content, for advice on staff tasks that are hard to find. */
bool search_put_advice(struct turn *turn, struct html *html, const char *typed);

#endif
