/* A keyed hash, called a mark, by which the hub recognises a phone number that it must not store.
 * Without the hub's key, nobody can recover the phone number from it. */
#ifndef CORE_CRYPTO_PHONE_MARK_H
#define CORE_CRYPTO_PHONE_MARK_H

#include "core/crypto/keys.h"

enum { PHONE_MARK_SIZE = 17 };

/* Computes the keyed hash of a phone number. `dialled` is the number as phone_dial normalises
 * it. */
void phone_mark_make(const struct hub_keys *keys, const char *dialled, char out[PHONE_MARK_SIZE]);

#endif
