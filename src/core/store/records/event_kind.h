/* The kind of a ticket's event, as it is shown and as it travels in JSON. */
#ifndef CORE_STORE_RECORDS_EVENT_KIND_H
#define CORE_STORE_RECORDS_EVENT_KIND_H

#include <stdint.h>

#include "base/buf.h"

struct json_t;
struct store;

/* Returns the kind that is shown for a ticket event whose stored kind is `stored`. A referral to
 * another office is stored as a refusal, so the event's op is read to tell the two apart. `turn` is
 * that op's position in the order of effects. */
const char *event_kind_find(struct store *store, int64_t turn, const char *stored);
/* Appends a comma and the event's kind to a JSON object. */
void event_kind_put(const char *kind, struct buf *out);
const char *event_kind_read(const struct json_t *event);

#endif
