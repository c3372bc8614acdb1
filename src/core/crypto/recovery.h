/* The way back when the hub's machine is gone: a code on paper, from which a pair of keys follows.
 * The machine keeps the public half and seals its keys to it with each backup, so a backup holds
 * nothing that opens it without the code.
 *
 * Each code comes with a new random backup key (core/crypto/backup_seal.h). A replaced code opens
 * the hub's keys in an earlier backup, but not the backup key of any later one.
 *
 * A code is 16 random bytes and 4 of their hash, in Crockford's base32, in eight groups of four. */
#ifndef CORE_CRYPTO_RECOVERY_H
#define CORE_CRYPTO_RECOVERY_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/env.h"
#include "base/status.h"
#include "core/crypto/keys.h"

/* A lock keeps the backup keys of this many codes. An older backup needs its own code. */
enum { RECOVERY_KEYS_KEPT = 32 };
enum {
    RECOVERY_CODE_SIZE = 40,
    RECOVERY_LOCK_SIZE = 128 + RECOVERY_KEYS_KEPT * (2 * KEY_SIZE + 1),
};

struct recovery {
    unsigned char public_key[KEY_SIZE];
    unsigned char secret[KEY_SIZE];
};

void recovery_make_code(const struct env *env, char code[RECOVERY_CODE_SIZE], struct recovery *out);
/* Forgives case, dashes, spaces, O for 0, I and L for 1. False: it was not copied right. */
bool recovery_parse_code(const char *text, struct recovery *out);

/* The lock is what the hub keeps of its code, in the file PATH.recovery. The file has a check,
 * because nobody could open what was sealed to a damaged one. */
#define RECOVERY_LOCK_TITLE "yizhan recovery "
struct recovery_lock {
    /* If it is false, the file is missing or damaged, and the keys are those that could be read. */
    bool is_whole;
    unsigned char public_key[KEY_SIZE];
    /* The backup key of this code, and then those of the codes before it. A code that release 0.9
     * or an earlier one has made has none. */
    unsigned char keys[RECOVERY_KEYS_KEPT][KEY_SIZE];
    size_t keys_n;
};

/* Gives the lock another code, and a new backup key in front of those that it has. */
void recovery_renew_lock(const struct env *env, const struct recovery *recovery,
                         struct recovery_lock *lock);
void recovery_format_lock(const struct recovery_lock *lock, char out[RECOVERY_LOCK_SIZE]);
void recovery_parse_lock(const char *text, struct recovery_lock *out);
/* ERR_NOT_FOUND: there is no such file. ERR_PARSE: it is damaged. `out` is set in every case. */
enum status recovery_read_lock(const char *path, struct recovery_lock *out);
/* Whether `later` was made from `earlier` by replacing the code, once or more. */
bool recovery_lock_follows(const struct recovery_lock *later, const struct recovery_lock *earlier);

/* A kiosk hands its copy of a backup to a caller who shows the pass, which follows from the code.
 * The backup holds only the lock's name, which is a hash of the pass. */
enum { RECOVERY_PASS_SIZE = KEY_SIZE, RECOVERY_NAME_SIZE = 17 };
void recovery_make_pass(const unsigned char public_key[KEY_SIZE],
                        unsigned char out[RECOVERY_PASS_SIZE]);
void recovery_name_pass(const unsigned char pass[RECOVERY_PASS_SIZE], char out[RECOVERY_NAME_SIZE]);
void recovery_name_lock(const unsigned char public_key[KEY_SIZE], char out[RECOVERY_NAME_SIZE]);

/* Appends a text: what it is, the lock's id, the box. */
void recovery_seal(const struct env *env, const unsigned char public_key[KEY_SIZE],
                   const void *data, size_t len, struct buf *out);
/* In the arena, with a NUL behind it. ERR_AUTH: sealed to another code. ERR_PARSE: damaged, or no
 * such text. */
enum status recovery_open(const struct recovery *recovery, const char *text, struct arena *arena,
                          char **data, size_t *len) MUST_CHECK;

#endif
