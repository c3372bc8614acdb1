/* Draws what the chosen objects of a proposal change, and reads the manager's choices from it. */
#ifndef HUB_WEB_UPDATES_TABLE_H
#define HUB_WEB_UPDATES_TABLE_H

#include "hub/html/components.h"
#include "service/updates/proposal.h"

/* Returns the reason for the update, or else the number of its changes. */
const char *update_say_line(struct arena *arena, const struct update *update, enum lang lang);

/* A brief table folds away whatever needs no decision. */
void update_table_put(struct html *html, const struct updates *updates, bool is_brief);
void update_table_take(const char *form, struct updates *updates);

#endif
