/* Decrypts backups, for the commands restore and unseal. A function that returns an int gives 0, or
 * else prints an error message and gives the exit status. */
#ifndef CTL_BACKUPS_UNSEAL_H
#define CTL_BACKUPS_UNSEAL_H

#include "base/buf.h"
#include "core/crypto/backup_seal.h"
#include "ctl/common/sealed.h"

/* The settings and result of decrypting a backup. The caller sets all members but `parts`. */
struct unsealing {
    const struct hub_place *place;
    /* the keys that the recovery code has unlocked; if they include the hub's keys, the key file of
     * `place` is not read */
    const struct sealed *sealed;
    /* the start of the file names for journal parts; with NULL, parts are skipped */
    const char *parts_prefix;
    size_t parts; /* how many files of journal parts were written */
    /* the database whose recovery lock is tried; NULL means that of `place` */
    const char *db;
};

/* Reads the header of an encrypted backup. Returns false for a backup of release 0.8 or earlier,
 * and for any other file. */
bool unseal_read_head(const char *path, struct backup_head *out);
/* Writes the backup's database to the new file `to`, and the journal parts that follow it in the
 * same file to numbered files. After a failure, none of them is left. */
int unseal_backup(struct unsealing *unsealing, const char *backup, const char *to);
/* Like unseal_backup, for a file that holds one journal part. It prints nothing. */
enum status unseal_part(struct unsealing *unsealing, const char *part) MUST_CHECK;
/* Writes the file name of a decrypted journal part to `out`. Parts count from 1. */
void unseal_name_part(const struct unsealing *unsealing, size_t number, char out[PATH_MAX]);
/* Deletes the files of decrypted journal parts, including those that a killed program has left. */
void unseal_remove_parts(struct unsealing *unsealing);

int ctl_unseal(int argc, char **argv);
int ctl_fetch(int argc, char **argv); /* Runs yizhanctl fetch. Defined in fetch.c. */

#endif
