/* Texts that staff copy into a chat. They are read days later, so none says "tomorrow". */
#ifndef HUB_WEB_SHELL_CHAT_TEXT_H
#define HUB_WEB_SHELL_CHAT_TEXT_H

#include "core/content/catalogue/catalogue.h"
#include "hub/html/components.h"

struct chat_text {
    enum msg title;
    const char *id;   /* of the element that has the words */
    const char *text; /* with a line break between its lines */
    const char *hint; /* or NULL */
    bool is_live;
};

/* A card with the text and the button that copies it. */
void chat_text_put(struct html *html, struct chat_text text);
/* The first line, which names the station if there is one. */
const char *chat_text_begin(const struct html *html, const char *station, const char *title);
/* Adds a line, unless that is NULL or "". */
const char *chat_text_add(const struct html *html, const char *text, const char *line);
struct session_offer;
/* Says how many places are left, or that the session is full. */
const char *chat_text_say_places(const struct html *html, const struct session_offer *offer);

#endif
