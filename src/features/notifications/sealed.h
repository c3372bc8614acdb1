/* Envelopes that hold a channel's account or a phone number. They are opened only to send. */
#ifndef FEATURES_NOTIFICATIONS_SEALED_H
#define FEATURES_NOTIFICATIONS_SEALED_H

#include "core/crypto/keys.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

/* Decrypts the op's envelope and copies the named fields into the arena; a missing one is "". */
enum sealed_state sealed_read(struct store *store, const struct hub_keys *keys, int64_t op,
                              const char *const *names, size_t n, struct arena *arena,
                              const char **values);
/* Records that a message about this record used a resident's data. The record is a `read` op, like
 * that of a staff page which shows names. */
bool sealed_record_use(struct store *store, const char *station, const char *topic, const char *ref,
                       struct arena *arena);
/* The id of the estate in the first place among a request's encrypted answers, or "". */
const char *sealed_read_estate(struct store *store, const struct hub_keys *keys, int64_t op,
                               struct arena *arena);
/* Submits an op of the hub's operator. It releases `body` and `secret`, which may be NULL. */
enum status sealed_submit(struct store *store, enum op_kind kind, struct json_t *body,
                          struct json_t *secret, struct verdict *out) MUST_CHECK;
/* In an effect: the envelope of that op is erased at once. */
void sealed_erase(struct application *a, int64_t op);

#endif
