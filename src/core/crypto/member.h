/* What a member of staff (core/domain/member.h) proves with badge and PIN. Both together open a
 * seed, and of it come a key that signs and one that letters are sealed to. The badge's code has 80
 * random bits, so the files of a stolen terminal open nothing without the badge; who has found a
 * badge, too, still has a PIN of six digits before him, each guess of which costs argon2id what
 * member_cost_real says: hours (./yizhan bench badge). A badge that is lost is made anew, with new
 * keys.
 */
#ifndef CORE_CRYPTO_MEMBER_H
#define CORE_CRYPTO_MEMBER_H

#include "base/buf.h"
#include "base/env.h"
#include "base/status.h"
#include "core/crypto/badge.h"
#include "core/crypto/keys.h"
#include "core/crypto/personal.h"
#include "core/domain/member.h"
#include "core/domain/op.h"

enum { PIN_SIZE = 7, MEMBER_SIGN_LEN = 2 * SIGNATURE_SIZE };

/* In memory only, while somebody is signed in; end with keys_wipe. */
struct member_keys {
    unsigned char sign_secret[SECRET_KEY_SIZE];
    unsigned char box_public[KEY_SIZE];
    unsigned char box_secret[KEY_SIZE];
};

/* A quarter of a second on a small terminal, 64 MiB meanwhile. */
extern const struct contact_cost member_cost_real;

/* Six digits, not one after the other nor all the same. */
bool pin_is_usable(const char *pin);
void pin_make(const struct env *env, char out[PIN_SIZE]);

/* New keys for this badge and PIN; fills sign_public, box_public, salt, secret and badge of
 * *member. ERR_LIMIT: no memory for it. */
enum status member_lock(const struct env *env, const char code[BADGE_CODE_SIZE], const char *pin,
                        const struct contact_cost *cost, struct member *member) MUST_CHECK;
/* ERR_AUTH: not with these two. As slow as the cost says: never on the screen's thread. */
enum status member_unlock(const struct member *member, const char code[BADGE_CODE_SIZE],
                          const char *pin, const struct contact_cost *cost,
                          struct member_keys *out) MUST_CHECK;

/* Staff's ops say who made them: the body, a JSON object that has "by", gets the member "sign" at
 * its end, over id, kiosk, kind and all before it. */
void member_sign(const struct member_keys *keys, const struct op_id *id, const char *kiosk,
                 const char *kind, struct buf *body);
/* Whether the op bears this key's signature; false for one without. */
bool member_has_signed(const unsigned char sign_public[KEY_SIZE], const struct op *op);

/* Whoever is given something signs first, as "to_sign"; who gives it signs that, too. */
void member_sign_receipt(const struct member_keys *keys, const struct op_id *id, const char *kiosk,
                         const char *kind, struct buf *body);
bool member_has_received(const unsigned char sign_public[KEY_SIZE], const struct op *op);

#endif
