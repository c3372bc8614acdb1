/* The page on which a running station changes its hours. */
#ifndef HUB_WEB_HOURS_PAGE_H
#define HUB_WEB_HOURS_PAGE_H

#include "hub/web/counter_private.h"
#include "hub/web/hours/form.h"
#include "hub/web/studio/editing.h"

enum counter_next hours_show(struct turn *turn);
enum counter_next hours_take(struct turn *turn);
/* Draws the form that was sent, and stores nothing. */
enum counter_next hours_follow(struct turn *turn);

/* Writes the button that leads to the closures, if the member may publish one. */
void hours_put_closure_button(const struct turn *turn, struct html *html, const char *station,
                              const char *classes);

#endif
