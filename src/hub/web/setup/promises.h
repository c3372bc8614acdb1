/* Shows what a change of content will promise the public. The sentences are taken from the objects
 * by the table of keys, so a new key is shown unless it is listed as technical. */
#ifndef HUB_WEB_SETUP_PROMISES_H
#define HUB_WEB_SETUP_PROMISES_H

#include "hub/html/components.h"
#include "service/setup/installer.h"

/* Writes a card for each object that is new or has grown. `before` NULL: all of them are new. */
void promises_put(struct html *html, const json_t *before, const struct addition *addition);

#endif
