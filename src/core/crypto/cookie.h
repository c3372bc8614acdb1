/* Encrypts the data that the hub stores for a browser, under a random secret that only the
 * browser's cookie holds. The id and the encryption key are both derived from that secret and the
 * hub's own key. So the hub's files open nothing without the cookie, and a cookie opens nothing in
 * a backup. */
#ifndef CORE_CRYPTO_COOKIE_H
#define CORE_CRYPTO_COOKIE_H

#include "core/crypto/keys.h"

enum { COOKIE_ID_SIZE = 33, COOKIE_BOX_EXTRA = 24 + 16 };

/* Computes the id under which the cookie's row is stored, as 32 hex digits. */
void cookie_id(const struct hub_keys *keys, const char *cookie, char out[COOKIE_ID_SIZE]);
/* Encrypts `plain` for this cookie. `box` has room for len + COOKIE_BOX_EXTRA bytes. */
void cookie_encrypt(const struct env *env, const struct hub_keys *keys, const char *cookie,
                    const void *plain, size_t len, unsigned char *box);
/* Decrypts `box`, which has len + COOKIE_BOX_EXTRA bytes. Returns false if it was not made for this
 * cookie, or was changed. */
bool cookie_decrypt(const struct hub_keys *keys, const char *cookie, const unsigned char *box,
                    void *plain, size_t len) MUST_CHECK;

#endif
