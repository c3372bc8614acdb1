/* Something sealed under a key of its own, made for it alone: that key can then be sealed to each
 * who may read it. */
#ifndef CORE_CRYPTO_LETTER_H
#define CORE_CRYPTO_LETTER_H

#include <stddef.h>

#include "base/arena.h"
#include "base/env.h"
#include "core/crypto/keys.h"

enum { LETTER_OVERHEAD = 16 };

/* Makes the key; out holds len + LETTER_OVERHEAD bytes. */
void letter_seal(const struct env *env, const void *data, size_t len, unsigned char key[KEY_SIZE],
                 unsigned char *out);
/* In the arena, with a NUL behind it; NULL: another key's, or changed. */
const char *letter_open(const unsigned char key[KEY_SIZE], const unsigned char *box, size_t box_len,
                        struct arena *arena, size_t *len);

#endif
