/* How many of the later keys of content (core/content/diff/later_keys.h) each kiosk knew when it
 * last told the hub how it is. */
#ifndef CORE_FLEET_KNOWN_KEYS_H
#define CORE_FLEET_KNOWN_KEYS_H

#include "base/lang.h"
#include "core/store/store.h"

enum status known_keys_keep(struct store *store, const char *kiosk, size_t known) MUST_CHECK;
/* Returns 0 if the kiosk has never said. */
size_t known_keys_read(struct store *store, const char *kiosk);
bool known_keys_lack(struct store *store, const char *kiosk, const char *key);
/* Hub: returns the names of the station's kiosks that lack the key, or NULL. */
const char *known_keys_name_lacking(struct store *store, const char *station, const char *key,
                                    instant now, enum lang lang, struct arena *arena);

#endif
