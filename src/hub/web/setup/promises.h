/* Lists the content objects that adding ready-made programmes would create or extend. Each is shown
 * with its name and what it promises residents, as in the review before publishing. Its other texts
 * are in a collapsed section. */
#ifndef HUB_WEB_SETUP_PROMISES_H
#define HUB_WEB_SETUP_PROMISES_H

#include "hub/html/components.h"
#include "service/setup/installer.h"

/* Warns of each tile that has found no room on its home screen. */
void promises_put_left_out(struct html *html, const struct addition *addition);
/* Writes a row for each content object that `addition` creates or extends. `before` is the content
 * without the addition; if it is NULL, all objects count as new. */
void promises_put(struct html *html, const json_t *before, const struct addition *addition);

#endif
