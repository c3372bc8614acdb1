#include "core/crypto/recovery.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "base/base32.h"
#include "base/file.h"
#include "base/str.h"
#include "core/crypto/personal.h"

#define SEALED_HEAD "yizhan sealed keys 1\n"

enum { SECRET_SIZE = 16, CHECK_SIZE = 4, DIGITS = 32, GROUP = 4, ID_LEN = 16 };
enum { KEY_HEX_LEN = 2 * KEY_SIZE };

static void derive(const char *label, const unsigned char *from, size_t len,
                   unsigned char out[KEY_SIZE])
{
    crypto_generichash_state state;
    int failed = crypto_generichash_init(&state, NULL, 0, KEY_SIZE);
    failed |= crypto_generichash_update(&state, (const unsigned char *)label, strlen(label) + 1);
    failed |= crypto_generichash_update(&state, from, len);
    failed |= crypto_generichash_final(&state, out, KEY_SIZE);
    assert(failed == 0);
    keys_wipe(&state, sizeof state);
}

static void take_secret(const unsigned char secret[SECRET_SIZE], unsigned char check[CHECK_SIZE],
                        struct recovery *out)
{
    unsigned char hash[KEY_SIZE];
    derive("yizhan recovery check 1", secret, SECRET_SIZE, hash);
    memcpy(check, hash, CHECK_SIZE);
    derive("yizhan recovery key 1", secret, SECRET_SIZE, hash);
    int failed = crypto_box_seed_keypair(out->public_key, out->secret, hash);
    assert(failed == 0);
    keys_wipe(hash, sizeof hash);
}

void recovery_make_code(const struct env *env, char code[RECOVERY_CODE_SIZE], struct recovery *out)
{
    unsigned char bytes[SECRET_SIZE + CHECK_SIZE];
    char digits[DIGITS + 1];
    env->random(env->ctx, bytes, SECRET_SIZE);
    take_secret(bytes, bytes + SECRET_SIZE, out);
    base32_encode(bytes, sizeof bytes, digits);
    memset(code, '-', RECOVERY_CODE_SIZE);
    for (size_t i = 0; i < DIGITS; i++) {
        code[i + i / GROUP] = digits[i];
    }
    code[RECOVERY_CODE_SIZE - 1] = '\0';
    keys_wipe(bytes, sizeof bytes);
    keys_wipe(digits, sizeof digits);
}

bool recovery_parse_code(const char *text, struct recovery *out)
{
    unsigned char bytes[SECRET_SIZE + CHECK_SIZE], check[CHECK_SIZE];
    char digits[DIGITS + 1];
    size_t len = 0;
    for (; *text != '\0' && len < sizeof digits; text++) {
        if (strchr("- \t\r\n", *text) == NULL) {
            digits[len++] = *text;
        }
    }
    bool is_good = base32_decode(digits, len, bytes, sizeof bytes);
    if (is_good) {
        take_secret(bytes, check, out);
        is_good = memcmp(check, bytes + SECRET_SIZE, CHECK_SIZE) == 0;
    }
    keys_wipe(bytes, sizeof bytes);
    keys_wipe(digits, sizeof digits);
    return is_good;
}

static void lock_id(const unsigned char public_key[KEY_SIZE], char out[ID_LEN + 1])
{
    unsigned char hash[KEY_SIZE];
    derive("yizhan recovery lock 1", public_key, KEY_SIZE, hash);
    key_id(hash, out);
}

void recovery_renew_lock(const struct env *env, const struct recovery *recovery,
                         struct recovery_lock *lock)
{
    lock->keys_n += lock->keys_n < RECOVERY_KEYS_KEPT;
    memmove(lock->keys + 1, lock->keys, (lock->keys_n - 1) * KEY_SIZE);
    env->random(env->ctx, lock->keys[0], KEY_SIZE);
    memcpy(lock->public_key, recovery->public_key, KEY_SIZE);
    lock->is_whole = true;
}

static size_t append_key(char text[RECOVERY_LOCK_SIZE], size_t len,
                         const unsigned char key[KEY_SIZE])
{
    hex_encode(key, KEY_SIZE, text + len);
    text[len + KEY_HEX_LEN] = '\n';
    return len + KEY_HEX_LEN + 1;
}

/* The lines are a title, the public key, the backup keys and a check. Version 1 has no backup
 * keys, and its check is the lock's id. */
void recovery_format_lock(const struct recovery_lock *lock, char out[RECOVERY_LOCK_SIZE])
{
    char check[ID_LEN + 1];
    size_t len = (size_t)snprintf(out, RECOVERY_LOCK_SIZE, RECOVERY_LOCK_TITLE "%d\n",
                                  lock->keys_n == 0 ? 1 : 2);
    len = append_key(out, len, lock->public_key);
    for (size_t i = 0; i < lock->keys_n; i++) {
        len = append_key(out, len, lock->keys[i]);
    }
    if (lock->keys_n == 0) {
        lock_id(lock->public_key, check);
    } else {
        unsigned char hash[KEY_SIZE];
        derive("yizhan recovery lock 2", (const unsigned char *)out, len, hash);
        key_id(hash, check);
    }
    (void)snprintf(out + len, RECOVERY_LOCK_SIZE - len, "%s\n", check);
}

static bool take_key(const char *text, size_t at, unsigned char out[KEY_SIZE])
{
    char hex[KEY_HEX_LEN + 1];
    (void)snprintf(hex, sizeof hex, "%.*s", KEY_HEX_LEN, at < strlen(text) ? text + at : "");
    bool is_key = hex_decode(hex, out, KEY_SIZE);
    keys_wipe(hex, sizeof hex);
    return is_key;
}

/* Each key is read at its own offset, so that a changed byte costs only one of them. */
void recovery_parse_lock(const char *text, struct recovery_lock *out)
{
    char again[RECOVERY_LOCK_SIZE];
    size_t at = strlen(RECOVERY_LOCK_TITLE "2\n");
    *out = (struct recovery_lock){.is_whole = false};
    bool has_public_key = take_key(text, at, out->public_key);
    for (int i = 0; i < RECOVERY_KEYS_KEPT; i++) {
        at += KEY_HEX_LEN + 1;
        out->keys_n += take_key(text, at, out->keys[out->keys_n]);
    }
    recovery_format_lock(out, again);
    out->is_whole = has_public_key && str_equal(text, again) && box_key_is_usable(out->public_key);
    keys_wipe(again, sizeof again);
}

enum status recovery_read_lock(const char *path, struct recovery_lock *out)
{
    struct arena arena = {0};
    char *text = NULL;
    size_t len = 0;
    enum status status = file_read(&arena, path, RECOVERY_LOCK_SIZE, &text, &len);
    recovery_parse_lock(status == OK ? text : "", out);
    arena_wipe(&arena);
    arena_fini(&arena);
    return status == OK && !out->is_whole ? ERR_PARSE : status;
}

bool recovery_lock_follows(const struct recovery_lock *later, const struct recovery_lock *earlier)
{
    for (size_t i = 1; i < later->keys_n && earlier->keys_n > 0; i++) {
        if (memcmp(later->keys[i], earlier->keys[0], KEY_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

void recovery_make_pass(const unsigned char public_key[KEY_SIZE],
                        unsigned char out[RECOVERY_PASS_SIZE])
{
    derive("yizhan recovery pass 1", public_key, KEY_SIZE, out);
}

void recovery_name_pass(const unsigned char pass[RECOVERY_PASS_SIZE], char out[RECOVERY_NAME_SIZE])
{
    lock_id(pass, out);
}

void recovery_name_lock(const unsigned char public_key[KEY_SIZE], char out[RECOVERY_NAME_SIZE])
{
    unsigned char pass[RECOVERY_PASS_SIZE];
    recovery_make_pass(public_key, pass);
    recovery_name_pass(pass, out);
}

void recovery_seal(const struct env *env, const unsigned char public_key[KEY_SIZE],
                   const void *data, size_t len, struct buf *out)
{
    char id[ID_LEN + 1];
    size_t box_len = len + SEAL_OVERHEAD;
    unsigned char *box = xalloc(box_len);
    char *hex = xalloc(2 * box_len + 1);
    personal_seal(env, public_key, data, len, box);
    hex_encode(box, box_len, hex);
    lock_id(public_key, id);
    buf_printf(out, SEALED_HEAD "%s\n%s\n", id, hex);
    free(hex);
    free(box);
}

enum status recovery_open(const struct recovery *recovery, const char *text, struct arena *arena,
                          char **data, size_t *len)
{
    char id[ID_LEN + 1];
    if (!str_starts(text, SEALED_HEAD) || strlen(text) <= strlen(SEALED_HEAD) + ID_LEN) {
        return ERR_PARSE;
    }
    const char *its_id = text + strlen(SEALED_HEAD), *from = its_id + ID_LEN + 1;
    const char *hex = arena_strndup(arena, from, strcspn(from, "\n"));
    size_t box_len = strlen(hex) / 2;
    unsigned char *box = arena_alloc(arena, box_len);
    if (box_len < SEAL_OVERHEAD || !hex_decode(hex, box, box_len)) {
        return ERR_PARSE;
    }
    *len = box_len - SEAL_OVERHEAD;
    *data = arena_alloc(arena, *len + 1);
    if (crypto_box_seal_open((unsigned char *)*data, box, box_len, recovery->public_key,
                             recovery->secret) == 0) {
        return OK;
    }
    lock_id(recovery->public_key, id);
    return memcmp(id, its_id, ID_LEN) == 0 ? ERR_PARSE : ERR_AUTH;
}
