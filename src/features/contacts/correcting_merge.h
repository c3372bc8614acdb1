/* Writes a holder's correction (correcting.h) into the decrypted envelope of the ticket. */
#ifndef FEATURES_CONTACTS_CORRECTING_MERGE_H
#define FEATURES_CONTACTS_CORRECTING_MERGE_H

#include <jansson.h>

#include "core/store/store.h"
#include "features/contacts/correcting.h"

/* Merges a correction into `person`, the ticket's decrypted envelope, and returns whether that has
 * changed. `given` is the decrypted envelope of the op in the row `correction`. Merging a
 * correction again changes nothing. */
bool correcting_merge(struct store *store, int64_t correction, const json_t *given, json_t *person);
/* Returns a text answer with its latest addition moved to the front, for a title that is cut. */
const char *correcting_lead_with_latest(struct arena *arena, const char *answer);
/* Returns the phone number that the holder replaced first, or "". */
const char *correcting_find_former_phone(const json_t *person);

#endif
