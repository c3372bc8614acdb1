/* Keeps a store's catalogue in step with the staff accounts (core/content/catalogue/departed.h). */
#ifndef CORE_STORE_DATABASE_COLLEAGUES_H
#define CORE_STORE_DATABASE_COLLEAGUES_H

#include "core/content/catalogue/departed.h"

struct store;

struct colleagues colleagues_read(struct store *store, struct arena *arena);
/* Replaces the names of staff who have left wherever the catalogue mentions them. Call it when the
 * catalogue has been loaded. */
void colleagues_apply(struct store *store, struct catalogue *catalogue);
/* Returns whether this account belongs to a warden (building rep) or has the viewer role. Neither
 * counts as staff. `id` may be NULL. */
bool colleagues_is_outsider(struct store *store, const char *id);

#endif
