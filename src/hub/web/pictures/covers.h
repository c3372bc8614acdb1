/* An event's cover on a staff page. */
#ifndef HUB_WEB_PICTURES_COVERS_H
#define HUB_WEB_PICTURES_COVERS_H

#include <jansson.h>

#include "core/content/catalogue/cover.h"
#include "hub/html/markup.h"

/* Returns the cover picture of a published event, or of a drawing alone. It has no alternative
 * text. */
struct markup markup_cover(struct html *html, struct event_cover cover);

struct drafted_cover {
    struct markup picture;
    bool is_photo;
    /* The event is discreet, so it gets the default cover whatever staff choose. */
    bool is_discreet;
};
/* Like markup_cover, for an event that need not be published. `photo` is the hash of its own
 * picture, or "". */
struct drafted_cover cover_of_draft(struct html *html, const char *station, const json_t *event,
                                    const char *photo);

#endif
