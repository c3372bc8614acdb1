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
    /* The functions set the rest. */
    char lock[BACKUP_ID_SIZE]; /* recovery_name_lock of the code that opens its keys, or "" */
    char hub[HUB_KEY_HEX_SIZE];
    char id[BACKUP_ID_SIZE]; /* random */
    int64_t size;            /* of the whole segment */
};

struct backup_sealer {
    const struct hub_keys *hub;
    const struct recovery_lock *lock; /* Its newest backup key seals, unless it is not whole. */
    const char *sealed_keys;          /* the hub's keys, sealed to that lock; NULL: none */
};

/* Writes the file `plain` as a segment at the offset `at`, and reads that back. Nothing is synced.
 * ERR_FULL, ERR_IO. */
enum status backup_seal(const struct backup_sealer *sealer, const char *plain, int fd, int64_t at,
                        struct backup_head *head) MUST_CHECK;

enum { BACKUP_OPENER_LOCKS = 3 };
struct backup_opener {
    struct hub_keys hub;
    struct recovery_lock locks[BACKUP_OPENER_LOCKS]; /* Those that are not needed stay zeroed. */
};

/* Writes the segment's data to `to`, or only checks it if that is -1. ERR_AUTH: another hub has
 * sealed it. ERR_PARSE: it is cut off or altered, or its backup key is in none of the locks; what
 * was written must be thrown away. */
enum status backup_unseal(const struct backup_opener *opener, int fd, int64_t at,
                          int to) MUST_CHECK;

/* These two need no key, and therefore prove nothing. ERR_NOT_FOUND: no segment begins there. */
enum status backup_read_head(int fd, int64_t at, struct backup_head *out) MUST_CHECK;
/* Returns "" if the first segment has none. */
const char *backup_read_keys(int fd, struct arena *arena);

#endif
