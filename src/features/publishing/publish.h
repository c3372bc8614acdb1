/* How other content comes into force at the hub, and what was in force before. Private to
 * this folder. */
#ifndef FEATURES_PUBLISHING_PUBLISH_H
#define FEATURES_PUBLISHING_PUBLISH_H

#include "core/domain/calendar.h"
#include "core/store/internal.h"

/* Fills in the former urgencies (core/store/records/promised.h) from the loads and publications of
 * earlier releases. It does nothing unless an upgrade has asked for it. */
void publish_recover_promises(struct store *store);

/* One row comes, changes or, with its json NULL, goes; `object` says whose it is. */
void publish_row(struct application *a, const struct content_row *row, const struct json_t *object);
/* After the rows: they are this revision, and what hangs on content follows. */
void publish_end(struct application *a, int64_t revision, struct json_t *before);
/* The same if only the plans have changed. Both take `before` from timeline_begin. */
void publish_plan(struct application *a, struct json_t *before);

#endif
