/* The backup copy that the hub gives to kiosks and managers: the newest encrypted backup, followed
 * by the journal's parts since then, in one file that only grows (core/crypto/backup_seal.h).
 * yizhanctl backup begins it, and the hub extends it once a minute. The table meta says how much of
 * it is safely on the disk, and nothing beyond that is given out. Hub only. */
#ifndef FEATURES_BACKUP_COPIES_COPY_H
#define FEATURES_BACKUP_COPIES_COPY_H

#include "core/store/journal/journal_part.h"

#define BACKUP_COPY_ENDING ".copy"
#define META_BACKUP_COPY "backup_copy"
/* The key in the table meta for the name (see recovery_name_lock) of the recovery code that a
 * person has typed back, to show that it was written down. */
#define META_CODE_TYPED "recovery_code_typed"

struct backup_copy {
    char id[BACKUP_ID_SIZE]; /* "" if there is no copy */
    char lock[BACKUP_ID_SIZE];
    int64_t size;
    instant kept_until;
    struct journal_mark mark; /* the position in the hub's history at which the copy ends */
};

bool backup_copy_read(struct store *store, struct backup_copy *out);
/* Stores the copy's details. A zeroed struct means that there is no copy any more. */
enum status backup_copy_write(struct store *store, const struct backup_copy *copy) MUST_CHECK;
/* Opens the file of the backup copy with these flags of open(2), and returns its descriptor.
 * Returns -1 unless it is the file that `copy` describes. */
int backup_copy_open(const char *db, const struct backup_copy *copy, int flags);

/* backup_copy_extend appends the new ops to the backup copy, or deletes a copy that has expired or
 * that the present recovery code cannot decrypt. It only reads the store. If it returns true, the
 * caller has the writer thread store this result with backup_copy_update. */
struct backup_extension {
    char id[BACKUP_ID_SIZE];
    struct backup_copy copy;
};
bool backup_copy_extend(struct store *reader, const struct hub_keys *keys, instant now,
                        struct backup_extension *out);
void backup_copy_update(struct store *store, const struct backup_extension *extension);

/* Reads the recovery lock, which holds the public key of the hub's recovery code and the backup
 * keys, as recovery_read_lock does. */
enum status backup_lock_load(const char *db, struct recovery_lock *out);
/* Writes to `out` the name that identifies the hub's present recovery code (see
 * recovery_name_lock). Returns false if the hub has no recovery lock, or it is damaged. */
bool backup_lock_read(const char *db, char out[BACKUP_ID_SIZE]);
bool backup_code_was_typed(struct store *store, const char *lock);

#endif
