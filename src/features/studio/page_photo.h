/* The picture of an information page or a map. In the content it is an object of its own, a photo,
 * which the page names by its id. An editor gives a new one as the value of the page's `photo`
 * instead:
 * {"name", "picture": HASH, "width", "height"}. */
#ifndef FEATURES_STUDIO_PAGE_PHOTO_H
#define FEATURES_STUDIO_PAGE_PHOTO_H

#include <jansson.h>

/* Turns each inline `photo` value of a page in `after` into a photo object of the station, and puts
 * the photo's id into the page. Removes photos that were made in this way if no page has used them
 * since `before`. Photos from content files stay, because walls may show them. */
void page_photos_settle(const json_t *before, json_t *after, const char *station);

#endif
