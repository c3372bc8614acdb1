/* Decrypts and parses an op's envelope, and wipes the plain text. The caller checks the reader's
 * rights, records the access, and releases the result with json_decref. */
#ifndef CORE_STORE_ENVELOPES_OPEN_ENVELOPE_H
#define CORE_STORE_ENVELOPES_OPEN_ENVELOPE_H

#include <jansson.h>

#include "core/crypto/keys.h"
#include "core/store/store.h"

enum sealed_state {
    SEALED_OPENED,
    SEALED_ERASED,     /* or the op never had an envelope */
    SEALED_INCOMPLETE, /* its kiosk is still sending it */
    SEALED_UNREADABLE,
};

/* Returns NULL unless the state is SEALED_OPENED. `keys` and `state` may be NULL. A rehearsal
 * (lib/db/rehearsal.h) decrypts nothing. */
json_t *envelope_open(struct store *store, const struct hub_keys *keys, int64_t op,
                      enum sealed_state *state);
/* The same for a list that has already read the ciphertext with its rows. `box` may be NULL. */
json_t *envelope_open_box(const struct hub_keys *keys, const unsigned char *box, size_t box_len);

#endif
