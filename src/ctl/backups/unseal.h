/* Opens sealed backups, for restore and for the command unseal. A function that returns an int
 * gives 0, or the exit status after it has printed a sentence. */
#ifndef CTL_BACKUPS_UNSEAL_H
#define CTL_BACKUPS_UNSEAL_H

#include "base/buf.h"
#include "core/crypto/backup_seal.h"
#include "ctl/common/sealed.h"

/* The caller sets all members but `parts`. */
struct unsealing {
    const struct hub_place *place;
    const struct sealed *sealed; /* Its keys come before those of the place. */
    const char *parts_prefix;    /* of the files for journal parts; NULL: parts are skipped */
    size_t parts;                /* how many of those files were written */
    const char *db;              /* whose lock is tried; NULL: that of the place */
};

/* False for a backup of 0.8 or earlier, and for any other file. */
bool unseal_read_head(const char *path, struct backup_head *out);
/* Writes the backup's database to the new file `to`, and the journal parts that follow it in the
 * same file to numbered files. After a failure, none of them is left. */
int unseal_backup(struct unsealing *unsealing, const char *backup, const char *to);
/* Does the same for a file that holds one part, and prints nothing. */
enum status unseal_part(struct unsealing *unsealing, const char *part) MUST_CHECK;
/* Parts count from 1. */
void unseal_name_part(const struct unsealing *unsealing, size_t number, char out[PATH_MAX]);
/* Also removes those that a killed program has left. */
void unseal_remove_parts(struct unsealing *unsealing);

int ctl_unseal(int argc, char **argv);
int ctl_fetch(int argc, char **argv); /* fetch.c */

#endif
