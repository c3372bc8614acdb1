/* A notice's pictures in the editor: the field that uploads them, and the list of those that were
 * taken down, which leads to their erasure. */
#ifndef HUB_WEB_EDITOR_NOTICE_PICTURES_H
#define HUB_WEB_EDITOR_NOTICE_PICTURES_H

#include "hub/html/markup.h"
#include "hub/web/editor/place.h"

/* notice_pictures_put_field writes the upload field. `hashes` has one picture's hash per line, and
 * pictures.js keeps the hidden field in that format. */
void notice_pictures_put_field(struct html *html, const char *label, const char *hint,
                               const char *hashes);
void notice_pictures_put_taken(const struct editor_place *place, struct html *html);

#endif
