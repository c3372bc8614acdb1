/* Makes the preview show the free places that an event will have once its draft is published. */
#ifndef HUB_PREVIEW_PLACES_H
#define HUB_PREVIEW_PLACES_H

#include "hub/preview/request.h"

/* `rows` are the feed rows of the preview's input. If the draft changes the previewed event's
 * capacity, its coming sessions get that capacity, and waiting parties move up. */
void preview_follow_capacity(struct json_t *rows, const struct preview_request *request,
                             struct store *store, struct arena *arena);

#endif
