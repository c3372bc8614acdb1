/* Finds an event's cover picture. Every event gets one even if staff choose none. Tickets never
 * show a cover. */
#ifndef CORE_CONTENT_CATALOGUE_COVER_H
#define CORE_CONTENT_CATALOGUE_COVER_H

#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/event_cover.h"

/* These list the built-in cover pictures, which are named in assets/covers/icons.txt and drawn in
 * assets/covers/ID.svg. */
size_t cover_count(void);
const char *cover_id_at(size_t index);
/* Returns the cover's name in this language, or NULL if there is no such cover. */
const char *cover_say_name(enum lang lang, const char *id);
/* Returns the id of the cover picture that goes with this icon, or NULL if there is none. */
const char *cover_find_by_icon(const char *icon);

/* Returns an event's cover. Its drawing is the chosen one, else that of the event's icon, else that
 * of its category's icon, else the default. A confidential event, and an event shown under its
 * neutral title, get the default with a neutral icon and no photo. `event` may be a room. */
struct event_cover cover_find(const struct catalogue *catalogue, const struct series *event);

#endif
