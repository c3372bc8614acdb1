/* Decrypts and parses an op's envelope, and wipes the plain text. The caller checks the reader's
 * rights, records the access, and releases the result with json_decref. */
#ifndef CORE_STORE_ENVELOPES_OPEN_ENVELOPE_H
#define CORE_STORE_ENVELOPES_OPEN_ENVELOPE_H

#include <jansson.h>

#include "core/crypto/keys.h"
#include "core/store/store.h"

enum sealed_state {
    SEALED_OPENED,
    SEALED_ERASED,     /* the envelope was erased, or the op never had one */
    SEALED_INCOMPLETE, /* the kiosk is still sending the envelope */
    SEALED_UNREADABLE,
};

/* Returns the personal data of the op with this row number, or NULL unless the envelope's state is
 * SEALED_OPENED. `keys` and `state` may be NULL. Nothing is decrypted during a rehearsal
 * (lib/db/rehearsal.h). */
json_t *envelope_open(struct store *store, const struct hub_keys *keys, int64_t op,
                      enum sealed_state *state);
/* Like envelope_open, for a caller that has already read the ciphertext `box`, which may be
 * NULL. */
json_t *envelope_open_box(const struct hub_keys *keys, const unsigned char *box, size_t box_len);

#endif
