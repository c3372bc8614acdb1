/* A rider's card shows a random code, YZC- and 16 characters with a check character
 * (core/domain/code.h): 80 bits, too many to try. The code is on the card alone. What is kept are
 * two hashes of it, of which none leads to the other: the card's id, which every terminal has, and
 * what a check-in is known by for a day, so that nobody finds out from the database whose it was.
 */
#ifndef CORE_CRYPTO_CARD_H
#define CORE_CRYPTO_CARD_H

#include "base/env.h"
#include "core/domain/code.h"

enum { CARD_CODE_LEN = 16, CARD_ID_SIZE = 33 };

/* A new one, from env's randomness; without the letters that are taken for digits. */
void card_make(const struct env *env, struct code *out);
/* 32 characters of hex. */
void card_id(const struct code *code, char out[CARD_ID_SIZE]);
/* What is done with a card has the card's id, its 32 characters, where an envelope has the contact
 * key of a phone number, and is erased like one. */
bool card_is_key(const unsigned char contact[HASH_SIZE]);
void card_presence(const struct code *code, unsigned char out[HASH_SIZE]);

#endif
