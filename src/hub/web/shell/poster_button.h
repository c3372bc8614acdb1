/* The button that leads to an event's poster. */
#ifndef HUB_WEB_SHELL_POSTER_BUTTON_H
#define HUB_WEB_SHELL_POSTER_BUTTON_H

#include "hub/html/components.h"

/* Returns the button, or empty markup unless the event is published. */
struct markup poster_markup_button(struct html *html, const char *station, const char *event,
                                   const char *classes);

#endif
