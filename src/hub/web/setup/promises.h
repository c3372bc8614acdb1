/* Lists by name what an addition of programmes brings. Each object has the promises that a review
 * would name, and its other texts are in a fold. */
#ifndef HUB_WEB_SETUP_PROMISES_H
#define HUB_WEB_SETUP_PROMISES_H

#include "hub/html/components.h"
#include "service/setup/installer.h"

/* Warns of each tile that has found no room on its home screen. */
void promises_put_left_out(struct html *html, const struct addition *addition);
/* Writes a row for each object that is new or has grown. `before` NULL: all of them are new. */
void promises_put(struct html *html, const json_t *before, const struct addition *addition);

#endif
