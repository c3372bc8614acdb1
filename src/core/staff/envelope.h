/* The personal part of an op as it is stored: sealed to the hub's key before anything is written,
 * and found again by the phone number's contact key. */
#ifndef CORE_STAFF_ENVELOPE_H
#define CORE_STAFF_ENVELOPE_H

#include <stddef.h>
#include <stdint.h>

#include "base/env.h"
#include "base/status.h"
#include "core/crypto/personal.h"
#include "core/domain/op.h"
#include "core/store/store.h"

/* What a phone number is compared by: the same in the whole fleet, whose salt is in the store.
 * ERR_NOT_FOUND: not yet. Takes tens of milliseconds. */
enum status envelope_contact(struct store *store, const struct contact_cost *cost,
                             const char *phone, unsigned char out[HASH_SIZE]) MUST_CHECK;

/* phone: digits, or "". *box, which *out points to, is the caller's to free, whatever is returned.
 * ERR_NOT_FOUND: the store does not know the hub's key, or the salt. */
enum status envelope_seal(struct store *store, const struct env *env,
                          const struct contact_cost *cost, const struct buf *personal,
                          const char *phone, unsigned char **box, struct envelope *out) MUST_CHECK;

/* For an op that has nothing else to seal: moves the typed texts of its unsigned body into an
 * envelope (core/store/envelopes/typed.h). *box stays NULL if there are none. */
enum status envelope_seal_texts(struct store *store, const struct env *env, enum op_kind kind,
                                struct buf *body, unsigned char **box,
                                struct envelope *out) MUST_CHECK;

#endif
