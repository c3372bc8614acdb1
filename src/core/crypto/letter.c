#include "core/crypto/letter.h"

#include <assert.h>

#include <sodium.h>

static_assert(LETTER_OVERHEAD == crypto_secretbox_MACBYTES, "a letter's overhead");
static_assert(KEY_SIZE == crypto_secretbox_KEYBYTES, "a letter's key");

/* Each key seals one letter, so its nonce may be nothing. */
static const unsigned char no_nonce[crypto_secretbox_NONCEBYTES];

void letter_seal(const struct env *env, const void *data, size_t len, unsigned char key[KEY_SIZE],
                 unsigned char *out)
{
    env->random(env->ctx, key, KEY_SIZE);
    int failed = crypto_secretbox_easy(out, data, len, no_nonce, key);
    assert(failed == 0);
    (void)failed;
}

const char *letter_open(const unsigned char key[KEY_SIZE], const unsigned char *box, size_t box_len,
                        struct arena *arena, size_t *len)
{
    if (box_len < LETTER_OVERHEAD) {
        return NULL;
    }
    *len = box_len - LETTER_OVERHEAD;
    char *plain = arena_alloc(arena, *len + 1);
    plain[*len] = '\0';
    return crypto_secretbox_open_easy((unsigned char *)plain, box, box_len, no_nonce, key) == 0
               ? plain
               : NULL;
}
