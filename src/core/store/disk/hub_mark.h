/* Marker files outside a hub's data folder, which show that the hub has run, so that a missing disk
 * is not mistaken for a new station. An installed hub has one in /etc/yizhan. Any other hub has one
 * in each folder into which its content was exported, and that marker names the database. */
#ifndef CORE_STORE_DISK_HUB_MARK_H
#define CORE_STORE_DISK_HUB_MARK_H

#include <stddef.h>

#include "base/status.h"

/* Writes the marker file that shows that this hub has run. `content` is a content folder, or NULL.
 * Without one, only an installed hub gets a marker. */
enum status hub_mark_write(const char *db, const char *content) MUST_CHECK;
/* Returns ERR_NOT_FOUND if the database is missing or empty, although a marker file or its journal
 * shows that it existed. `why` then says how to go on. */
enum status hub_mark_check(const char *db, const char *content, char *why,
                           size_t why_size) MUST_CHECK;

#endif
