/* The page on which a station that is already set up changes its weekly hours. */
#ifndef HUB_WEB_HOURS_PAGE_H
#define HUB_WEB_HOURS_PAGE_H

#include "hub/web/counter_private.h"
#include "hub/web/hours/form.h"
#include "hub/web/studio/editing.h"

enum counter_next hours_show(struct turn *turn);
enum counter_next hours_take(struct turn *turn);
/* Redraws the posted form for hours.js, and stores nothing. */
enum counter_next hours_follow(struct turn *turn);

/* Writes the button that leads to the page of station closures, if the staff member may publish a
 * closure. */
void hours_put_closure_button(const struct turn *turn, struct html *html, const char *station,
                              const char *classes);

#endif
