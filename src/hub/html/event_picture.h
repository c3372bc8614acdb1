/* Writes an event's poster, a picture of 1080×1440, for staff and residents' phones. The hub writes
 * the poster's text and colours into the page, and the browser draws it
 * (hub/web/posters/event_picture.js), because a hub that is built without the kiosk has no drawing
 * code. */
#ifndef HUB_HTML_EVENT_PICTURE_H
#define HUB_HTML_EVENT_PICTURE_H

#include "hub/html/markup.h"
#include "service/public/announcement.h"

/* The addresses of the poster's images, relative to the page. The logo may be NULL. */
struct event_picture_links {
    const char *cover, *logo;
};
void event_picture_put(struct html *html, const struct announcer *by,
                       const struct announcement *told, struct event_picture_links links);
/* Writes a hidden button that saves the poster. event_picture.js shows it once the poster is drawn,
 * if the browser can save files. */
void event_picture_put_save_button(struct html *html, const char *classes);

#endif
