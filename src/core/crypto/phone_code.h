/* The verification code that is sent to a phone to confirm its number. It is computed from the
 * phone number, the time of sending and the hub's key, so the hub stores nothing in order to check
 * it. */
#ifndef CORE_CRYPTO_PHONE_CODE_H
#define CORE_CRYPTO_PHONE_CODE_H

#include "base/instant.h"
#include "core/crypto/keys.h"

enum { PHONE_CODE_DIGITS = 6, PHONE_CODE_SIZE = PHONE_CODE_DIGITS + 1, PHONE_CODE_MINUTES = 10 };

void phone_code_make(const struct hub_keys *keys, const char *phone, instant sent_at,
                     char out[PHONE_CODE_SIZE]);
/* Returns whether `typed`, which may be any text, is the code that was sent to this phone at
 * `sent_at`. The caller limits the attempts, and checks that the code is not too old. */
bool phone_code_matches(const struct hub_keys *keys, const char *phone, instant sent_at,
                        const char *typed);

#endif
