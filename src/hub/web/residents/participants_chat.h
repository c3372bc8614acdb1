/* A session's list as a text for the residents' group chat. */
#ifndef HUB_WEB_RESIDENTS_PARTICIPANTS_CHAT_H
#define HUB_WEB_RESIDENTS_PARTICIPANTS_CHAT_H

#include "hub/html/components.h"
#include "service/staff_api/participants.h"

/* With this parameter, the list's page shows the text. */
#define PARTICIPANTS_CHAT "chat"

/* Both give nothing for a discreet event, a room, or a session that is over or called off. */
struct markup participants_chat_format_link(struct html *html, const struct participants *list);
void participants_chat_put(struct html *html, const struct participants *list);

#endif
