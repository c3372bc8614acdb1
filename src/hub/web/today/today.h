/* 今天, the start page: what needs a person now. */
#ifndef HUB_WEB_TODAY_TODAY_H
#define HUB_WEB_TODAY_TODAY_H

#include "hub/web/counter_private.h"

enum counter_next today_show(struct turn *turn);

/* pressing.c: the card of the requests that cannot wait, from the staff API's answer to “list”. */
void today_put_pressing(const struct turn *turn, struct html *html, const struct json_t *list);

#endif
