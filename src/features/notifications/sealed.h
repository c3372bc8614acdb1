/* Reads and writes the encrypted envelopes that hold a channel's credentials or a phone number.
 * They are decrypted only for sending. */
#ifndef FEATURES_NOTIFICATIONS_SEALED_H
#define FEATURES_NOTIFICATIONS_SEALED_H

#include "core/crypto/keys.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

/* Decrypts the op's envelope and copies the named fields into the arena; a missing one is "". */
enum sealed_state sealed_read(struct store *store, const struct hub_keys *keys, int64_t op,
                              const char *const *names, size_t n, struct arena *arena,
                              const char **values);
/* Logs that a message about this record used a resident's personal data. The log entry is a `read`
 * op, like that for a staff page which shows names. */
bool sealed_record_use(struct store *store, const char *station, const char *topic, const char *ref,
                       struct arena *arena);
/* Returns the id of the housing estate in the first place field among a request's encrypted form
 * answers, or "". */
const char *sealed_read_estate(struct store *store, const struct hub_keys *keys, int64_t op,
                               struct arena *arena);
/* Submits an op on behalf of the hub's operator, with `secret` in its envelope. Releases `body` and
 * `secret`; the latter may be NULL. */
enum status sealed_submit(struct store *store, enum op_kind kind, struct json_t *body,
                          struct json_t *secret, struct verdict *out) MUST_CHECK;
/* Erases the envelope of the op in row `op` at once. Call it from an op's effect. */
void sealed_erase(struct application *a, int64_t op);

#endif
