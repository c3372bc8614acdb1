/* The step that makes a newly published object usable, such as printing its labels. */
#ifndef HUB_WEB_OUTLINE_AFTER_PUBLISHING_H
#define HUB_WEB_OUTLINE_AFTER_PUBLISHING_H

#include "hub/web/page_studio.h"

/* It writes only on the record of a recent publication that is in force. */
void after_publishing_put(struct html *html, const struct studio_view *view);

#endif
