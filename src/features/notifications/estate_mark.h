/* Puts a placeholder for a resident's housing estate into a queued message. The home address is
 * encrypted, and only the code that sends messages has the key, so it replaces the placeholder at
 * that point. The outbox never stores the estate, and no other part of the address is read. */
#ifndef FEATURES_NOTIFICATIONS_ESTATE_MARK_H
#define FEATURES_NOTIFICATIONS_ESTATE_MARK_H

#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/store/store.h"

/* Returns the placeholder for the housing estate. The text `otherwise` is used if the estate cannot
 * be read. The message's `ref` must be the request's ticket number. */
const char *estate_mark_make(struct arena *arena, enum lang lang, const char *otherwise);
bool estate_mark_is_in(const char *text);
/* Decrypts the request's address and returns its housing estate, or NULL. */
const struct estate *estate_mark_open(struct store *store, const struct hub_keys *keys,
                                      const char *ticket, struct arena *arena);
/* Replaces the placeholders in the text with the name of `estate`, which may be NULL. With
 * `is_json`, the placeholders are inside JSON strings. */
const char *estate_mark_replace(struct arena *arena, const char *text, const struct estate *estate,
                                bool is_json);

#endif
