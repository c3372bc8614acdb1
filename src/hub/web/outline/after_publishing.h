/* Offers staff the follow-up tasks after publishing content, such as printing labels for a new
 * item. */
#ifndef HUB_WEB_OUTLINE_AFTER_PUBLISHING_H
#define HUB_WEB_OUTLINE_AFTER_PUBLISHING_H

#include "hub/web/page_studio.h"

/* Writes the follow-up tasks, such as printing labels, if the page shows a recent publication that
 * is in force. */
void after_publishing_put(struct html *html, const struct studio_view *view);

#endif
