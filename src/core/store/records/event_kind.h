/* The kind of a ticket's event, as it is shown and as it travels in JSON. */
#ifndef CORE_STORE_RECORDS_EVENT_KIND_H
#define CORE_STORE_RECORDS_EVENT_KIND_H

#include <stdint.h>

#include "base/buf.h"

struct json_t;
struct store;

/* The kind that is shown for a stored event. Only its op tells a referral from a refusal. */
const char *event_kind_find(struct store *store, int64_t turn, const char *stored);
/* Appends the field after a comma. */
void event_kind_put(const char *kind, struct buf *out);
const char *event_kind_read(const struct json_t *event);

#endif
