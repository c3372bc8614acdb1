/* The secret digits in the URL that a station's television opens. They are derived from the hub's
 * key and from the op that issued the URL, so no database, log or backup holds them. */
#ifndef CORE_CRYPTO_TELEVISION_CODE_H
#define CORE_CRYPTO_TELEVISION_CODE_H

#include "core/crypto/keys.h"

constexpr size_t TELEVISION_CODE_DIGITS = 12;
constexpr size_t TELEVISION_CODE_SIZE = TELEVISION_CODE_DIGITS + 1;

void television_code_make(const struct hub_keys *keys, const char *issue,
                          char out[TELEVISION_CODE_SIZE]);
/* Returns whether `typed` begins with the television's code, comparing in constant time. `typed`
 * has at least TELEVISION_CODE_DIGITS bytes. */
bool television_code_matches(const char code[TELEVISION_CODE_SIZE], const char *typed);

#endif
