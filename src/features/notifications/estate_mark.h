/* Puts a placeholder for a resident's housing estate into a queued message. The home's address is
 * encrypted, and only the sender has the key. A message about a request therefore has a mark where
 * the estate belongs, which the sender replaces. The outbox never stores the estate, and nothing
 * else of the door is read. */
#ifndef FEATURES_NOTIFICATIONS_ESTATE_MARK_H
#define FEATURES_NOTIFICATIONS_ESTATE_MARK_H

#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

/* `otherwise` is said if the estate cannot be read. The message's ref must be the ticket. */
const char *estate_mark_make(struct arena *arena, enum lang lang, const char *otherwise);
bool estate_mark_is_in(const char *text);
/* The estate in the envelope of this request, or NULL. */
const struct estate *estate_mark_open(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, struct arena *arena);
/* `estate` may be NULL. With `is_json`, the marks stand inside JSON strings. */
const char *estate_mark_replace(struct arena *arena, const char *text, const struct estate *estate,
                                bool is_json);

#endif
