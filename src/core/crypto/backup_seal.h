/* Sealed backups and journal parts. Each is one segment: a clear head, the hub's keys as they were
 * sealed to the recovery code, and the data as a secretstream of libsodium. The stream's key is
 * derived from the hub's secret key and the code's backup key (core/crypto/recovery.h), so the code
 * opens a backup through the keys in it. A box sealed to the hub's public key would not do, because
 * every kiosk could forge one.
 *
 * Without a backup key, the hub's secret key alone seals, as it did in release 0.9. A segment does
 * not say which key has sealed it, so all that are at hand are tried.
 *
 * A file may hold several segments: a backup, and then the parts that continue it. No function
 * here needs memory that grows with the file. */
#ifndef CORE_CRYPTO_BACKUP_SEAL_H
#define CORE_CRYPTO_BACKUP_SEAL_H

#include <stdint.h>

#include "base/arena.h"
#include "core/crypto/hub_data.h"
#include "core/crypto/recovery.h"

enum backup_kind { BACKUP_SQLITE, BACKUP_POSTGRES, BACKUP_JOURNAL, BACKUP_KINDS };
enum { BACKUP_ID_SIZE = 17 };

struct backup_head {
    enum backup_kind kind;
    instant made_at, kept_until;
    /* The caller sets the fields above, and this file's functions set those below. */
    /* The name (see recovery_name_lock) of the recovery code that decrypts the keys stored in the
     * backup, or "". */
    char lock[BACKUP_ID_SIZE];
    char hub[HUB_KEY_HEX_SIZE];
    char id[BACKUP_ID_SIZE]; /* a random id of the segment */
    /* the size in bytes of the whole segment, which is one header with its encrypted keys and
     * data */
    int64_t size;
};

struct backup_sealer {
    const struct hub_keys *hub;
    /* The recovery lock, whose newest backup key is used to encrypt the backup segment. It is not
     * used if the lock is incomplete. */
    const struct recovery_lock *lock;
    const char *sealed_keys; /* the hub's keys, encrypted for `lock`, or NULL */
};

/* Encrypts the file `plain` as a backup segment at the offset `at` of `fd`, and reads it back to
 * verify it. Nothing is synced to disk. Fails with ERR_FULL or ERR_IO. */
enum status backup_seal(const struct backup_sealer *sealer, const char *plain, int fd, int64_t at,
                        struct backup_head *head) MUST_CHECK;

enum { BACKUP_OPENER_LOCKS = 3 };
struct backup_opener {
    struct hub_keys hub;
    struct recovery_lock locks[BACKUP_OPENER_LOCKS]; /* unused entries stay zeroed */
};

/* Decrypts the backup segment at offset `at` of `fd` to the descriptor `to`, or only checks it if
 * `to` is -1. Returns ERR_AUTH if another hub has encrypted it. Returns ERR_PARSE if it is cut off
 * or altered, or its backup key is in none of the opener's recovery locks; the output must then be
 * thrown away. */
enum status backup_unseal(const struct backup_opener *opener, int fd, int64_t at,
                          int to) MUST_CHECK;

/* backup_read_head and backup_read_keys need no key, so their results are not authenticated.
 * ERR_NOT_FOUND means that no segment begins at `at`. */
enum status backup_read_head(int fd, int64_t at, struct backup_head *out) MUST_CHECK;
/* Returns the hub's encrypted keys from the first segment, or "" if it has none. */
const char *backup_read_keys(int fd, struct arena *arena);

#endif
