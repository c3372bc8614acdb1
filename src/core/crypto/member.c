#include "core/crypto/member.h"

#include <assert.h>
#include <string.h>

#include <sodium.h>

#include "base/ascii.h"
#include "base/str.h"

static_assert(MEMBER_SALT_SIZE == crypto_pwhash_SALTBYTES, "argon2id's salt");
static_assert(MEMBER_SECRET_SIZE == crypto_sign_SEEDBYTES + crypto_secretbox_MACBYTES,
              "a seed and its proof");
static_assert((int)MEMBER_BADGE_SIZE == (int)BADGE_HASH_SIZE, "a badge's hash");

const struct contact_cost member_cost_real = {.memory_bytes = 64U << 20, .passes = 3};

/* ---- PINs ---- */

bool pin_is_usable(const char *pin)
{
    if (strlen(pin) != PIN_SIZE - 1 || ascii_count_digits(pin) != PIN_SIZE - 1) {
        return false;
    }
    int step = pin[1] - pin[0];
    bool is_row = step >= -1 && step <= 1;
    for (int i = 2; i < PIN_SIZE - 1; i++) {
        is_row = is_row && pin[i] - pin[i - 1] == step;
    }
    return !is_row;
}

void pin_make(const struct env *env, char out[PIN_SIZE])
{
    do {
        for (int i = 0; i < PIN_SIZE - 1; i++) {
            unsigned char byte = 0;
            do {
                env->random(env->ctx, &byte, 1);
            } while (byte >= 250); /* so that each digit is as likely as the others */
            out[i] = (char)('0' + byte % 10);
        }
        out[PIN_SIZE - 1] = '\0';
    } while (!pin_is_usable(out));
}

/* ---- keys ---- */

static void derive(const unsigned char seed[crypto_sign_SEEDBYTES], const char *what,
                   unsigned char out[crypto_sign_SEEDBYTES])
{
    int failed = crypto_generichash(out, crypto_sign_SEEDBYTES, (const unsigned char *)what,
                                    strlen(what), seed, crypto_sign_SEEDBYTES);
    assert(failed == 0);
    (void)failed;
}

static void make_keys(const unsigned char seed[crypto_sign_SEEDBYTES], struct member_keys *keys,
                      unsigned char sign_public[KEY_SIZE])
{
    unsigned char part[crypto_sign_SEEDBYTES];
    derive(seed, "yizhan member sign 1", part);
    int failed = crypto_sign_seed_keypair(sign_public, keys->sign_secret, part);
    derive(seed, "yizhan member box 1", part);
    failed |= crypto_box_seed_keypair(keys->box_public, keys->box_secret, part);
    assert(failed == 0);
    (void)failed;
    keys_wipe(part, sizeof part);
}

/* The key that the seed lies under. It serves once, as each lock has a salt of its own, so its
 * nonce may be nothing. */
static enum status stretch(const char code[BADGE_CODE_SIZE], const char *pin,
                           const unsigned char salt[MEMBER_SALT_SIZE],
                           const struct contact_cost *cost,
                           unsigned char out[crypto_secretbox_KEYBYTES])
{
    char both[BADGE_CODE_SIZE + PIN_SIZE];
    size_t code_len = strlen(code);
    assert(code_len < BADGE_CODE_SIZE && strlen(pin) < PIN_SIZE);
    memcpy(both, code, code_len);
    memcpy(both + code_len, pin, strlen(pin));
    int failed = crypto_pwhash(out, crypto_secretbox_KEYBYTES, both, code_len + strlen(pin), salt,
                               cost->passes, cost->memory_bytes, crypto_pwhash_ALG_ARGON2ID13);
    keys_wipe(both, sizeof both);
    return failed != 0 ? ERR_LIMIT : OK;
}

static const unsigned char no_nonce[crypto_secretbox_NONCEBYTES];

enum status member_lock(const struct env *env, const char code[BADGE_CODE_SIZE], const char *pin,
                        const struct contact_cost *cost, struct member *member)
{
    unsigned char seed[crypto_sign_SEEDBYTES], key[crypto_secretbox_KEYBYTES];
    struct member_keys keys;
    env->random(env->ctx, member->salt, sizeof member->salt);
    enum status status = stretch(code, pin, member->salt, cost, key);
    if (status != OK) {
        return status;
    }
    env->random(env->ctx, seed, sizeof seed);
    make_keys(seed, &keys, member->sign_public);
    memcpy(member->box_public, keys.box_public, KEY_SIZE);
    int failed = crypto_secretbox_easy(member->secret, seed, sizeof seed, no_nonce, key);
    assert(failed == 0);
    (void)failed;
    badge_hash(code, member->badge);
    keys_wipe(seed, sizeof seed);
    keys_wipe(key, sizeof key);
    keys_wipe(&keys, sizeof keys);
    return OK;
}

enum status member_unlock(const struct member *member, const char code[BADGE_CODE_SIZE],
                          const char *pin, const struct contact_cost *cost, struct member_keys *out)
{
    unsigned char seed[crypto_sign_SEEDBYTES], key[crypto_secretbox_KEYBYTES];
    unsigned char sign_public[KEY_SIZE];
    if (strlen(pin) != PIN_SIZE - 1) {
        return ERR_AUTH;
    }
    enum status status = stretch(code, pin, member->salt, cost, key);
    if (status != OK) {
        return status;
    }
    if (crypto_secretbox_open_easy(seed, member->secret, sizeof member->secret, no_nonce, key) !=
        0) {
        status = ERR_AUTH;
    } else {
        make_keys(seed, out, sign_public);
        keys_wipe(seed, sizeof seed);
    }
    keys_wipe(key, sizeof key);
    return status;
}

/* ---- signed ops ---- */

static const char tag[] = "yizhan staff 1";
static const char member_name[] = ",\"sign\":\"";
static const char receipt_name[] = ",\"to_sign\":\"";

static void put_signed(struct buf *out, const struct op_id *id, const char *kiosk, const char *kind,
                       const char *body, size_t body_len)
{
    buf_put_sized(out, tag, sizeof tag - 1);
    buf_put_sized(out, id->bytes, sizeof id->bytes);
    buf_put_sized(out, kiosk, strlen(kiosk));
    buf_put_sized(out, kind, strlen(kind));
    buf_put_sized(out, body, body_len);
}

static void sign_as(const char *name, const struct member_keys *keys, const struct op_id *id,
                    const char *kiosk, const char *kind, struct buf *body)
{
    struct buf bytes = {0};
    unsigned char signature[SIGNATURE_SIZE];
    char hex[MEMBER_SIGN_LEN + 1];
    assert(body->len > 2 && body->data[body->len - 1] == '}');
    size_t len = body->len - 1;
    put_signed(&bytes, id, kiosk, kind, body->data, len);
    sign_bytes(keys->sign_secret, bytes.data, bytes.len, signature);
    hex_encode(signature, sizeof signature, hex);
    body->len = len;
    buf_puts(body, name);
    buf_puts(body, hex);
    buf_puts(body, "\"}");
    buf_fini(&bytes);
}

void member_sign(const struct member_keys *keys, const struct op_id *id, const char *kiosk,
                 const char *kind, struct buf *body)
{
    sign_as(member_name, keys, id, kiosk, kind, body);
}

void member_sign_receipt(const struct member_keys *keys, const struct op_id *id, const char *kiosk,
                         const char *kind, struct buf *body)
{
    sign_as(receipt_name, keys, id, kiosk, kind, body);
}

/* Takes the signature with that name off the end of the body's first *len bytes; false: it does not
 * stand there. */
static bool take_signature(const char *name, const char *body, size_t *len,
                           unsigned char out[SIGNATURE_SIZE])
{
    size_t name_len = strlen(name), behind = name_len + MEMBER_SIGN_LEN + 1;
    char hex[MEMBER_SIGN_LEN + 1] = "";
    if (*len <= behind) {
        return false;
    }
    const char *at = body + *len - behind;
    if (memcmp(at, name, name_len) != 0 || body[*len - 1] != '"') {
        return false;
    }
    memcpy(hex, at + name_len, MEMBER_SIGN_LEN);
    *len -= behind;
    return hex_decode(hex, out, SIGNATURE_SIZE);
}

static bool is_signature_of(const unsigned char sign_public[KEY_SIZE], const struct op *op,
                            size_t len, const unsigned char signature[SIGNATURE_SIZE])
{
    struct buf bytes = {0};
    put_signed(&bytes, &op->id, op->kiosk, op->kind, op->body, len);
    bool is_good = signature_is_good(sign_public, bytes.data, bytes.len, signature);
    buf_fini(&bytes);
    return is_good;
}

/* Without the brace at its end, which is signed by nobody. */
static size_t inner_len(const char *body)
{
    size_t len = strlen(body);
    return len > 0 && body[len - 1] == '}' ? len - 1 : 0;
}

bool member_has_signed(const unsigned char sign_public[KEY_SIZE], const struct op *op)
{
    unsigned char signature[SIGNATURE_SIZE];
    size_t len = inner_len(op->body);
    return take_signature(member_name, op->body, &len, signature) &&
           is_signature_of(sign_public, op, len, signature);
}

bool member_has_received(const unsigned char sign_public[KEY_SIZE], const struct op *op)
{
    unsigned char signature[SIGNATURE_SIZE];
    size_t len = inner_len(op->body);
    return take_signature(member_name, op->body, &len, signature) &&
           take_signature(receipt_name, op->body, &len, signature) &&
           is_signature_of(sign_public, op, len, signature);
}
