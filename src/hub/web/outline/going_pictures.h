/* Shows, on a draft's review page, the picture of each notice that the draft takes down, because
 * staff know a poster by its picture. */
#ifndef HUB_WEB_OUTLINE_GOING_PICTURES_H
#define HUB_WEB_OUTLINE_GOING_PICTURES_H

#include "hub/web/page_studio.h"

/* Writes the pictures on the review page, and nothing on any other page. */
void going_pictures_put(struct html *html, const struct studio_view *view);

#endif
