/* The table that shows what a content update would change, and the reading of the manager's choices
 * from its form. */
#ifndef HUB_WEB_UPDATES_TABLE_H
#define HUB_WEB_UPDATES_TABLE_H

#include "hub/html/components.h"
#include "service/updates/proposal.h"

/* Returns the update's subtitle: its stated reason, or otherwise how many changes it makes. */
const char *update_say_line(struct arena *arena, const struct update *update, enum lang lang);

/* update_table_put writes the table of an update's changes. With `is_brief`, the changes that need
 * no decision are collapsed. */
void update_table_put(struct html *html, const struct updates *updates, bool is_brief);
void update_table_take(const char *form, struct updates *updates);

#endif
