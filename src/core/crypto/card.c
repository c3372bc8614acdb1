#include "core/crypto/card.h"

#include <assert.h>
#include <string.h>

#include <sodium.h>

#include "base/base32.h"
#include "base/str.h"

/* Hashed in front, so that each hash is of no use where the other one stands. */
static const char tag_id[] = "yizhan.card.1";
static const char tag_presence[] = "yizhan.presence.1";

void card_make(const struct env *env, struct code *out)
{
    enum { RANDOM_BYTES = CARD_CODE_LEN * 5 / 8 };
    unsigned char random[RANDOM_BYTES];
    *out = (struct code){.kind = CODE_CARD};
    env->random(env->ctx, random, sizeof random);
    base32_encode(random, sizeof random, out->body);
    sodium_memzero(random, sizeof random);
    assert(strlen(out->body) == CARD_CODE_LEN);
}

static void hash(const char *tag, const struct code *code, unsigned char *out, size_t size)
{
    crypto_generichash_state state;
    int failed = crypto_generichash_init(&state, NULL, 0, size);
    failed |= crypto_generichash_update(&state, (const unsigned char *)tag, strlen(tag) + 1);
    failed |=
        crypto_generichash_update(&state, (const unsigned char *)code->body, strlen(code->body));
    failed |= crypto_generichash_final(&state, out, size);
    assert(failed == 0);
    (void)failed;
}

void card_id(const struct code *code, char out[CARD_ID_SIZE])
{
    unsigned char id[(CARD_ID_SIZE - 1) / 2];
    hash(tag_id, code, id, sizeof id);
    hex_encode(id, sizeof id, out);
}

_Static_assert(CARD_ID_SIZE - 1 == HASH_SIZE, "a card's id stands for a contact key");

bool card_is_key(const unsigned char contact[HASH_SIZE])
{
    char id[CARD_ID_SIZE] = "";
    memcpy(id, contact, HASH_SIZE);
    return strspn(id, "0123456789abcdef") == HASH_SIZE;
}

void card_presence(const struct code *code, unsigned char out[HASH_SIZE])
{
    hash(tag_presence, code, out, HASH_SIZE);
}
