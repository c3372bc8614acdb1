/* The steps of restoring a backup that SQLite and PostgreSQL share. Each function returns 0, or
 * else prints an error message and returns the exit status. */
#ifndef CTL_BACKUPS_RESTORING_H
#define CTL_BACKUPS_RESTORING_H

#include "base/buf.h"
#include "core/fleet/safekeeping.h"
#include "core/store/journal/journal_part.h"
#include "ctl/backups/unseal.h"

#define RESTORING_PART_PATTERN JOURNAL_PART_INFIX "[0-9][0-9][0-9][0-9][0-9][0-9]"

struct restoring {
    struct hub_place place;
    struct env env;
    const char *copy;
    struct sealed sealed; /* the hub's encrypted keys, set with --recovery */
    struct unsealing unsealing;
    /* True if the backup is encrypted. Only encrypted journal parts may then continue it. */
    bool is_sealed;
    struct buf said;               /* the text that is printed when the restore is done */
    char live_hub[META_VALUE_MAX]; /* the key of the hub to which the replaced database belongs */
    bool has_kiosks;               /* the replaced database has enrolled kiosks */
    /* the hub keys on this machine are not the backup's, and are set aside */
    bool has_others;
    bool is_keyless; /* the backup's keys are not on this machine */
    /* the replaced database is that of another hub, which has served nobody */
    bool is_stranger;
    /* the hub of the replaced database copies its backups off-site */
    bool has_offsite;
    char lock_path[PATH_MAX];
    char file[PATH_MAX];  /* the database, or the file to which it is a link */
    char fresh[PATH_MAX]; /* the working copy of the backup, beside the database */
    char aside[PATH_MAX]; /* where the replaced database is set aside */
    char file_aside[PATH_MAX];
    int lock;
    /* The first kiosk number that the replaced database cannot have given out, or 0 if there is no
     * such database. */
    int64_t first;
    bool is_old;      /* restore the backup as it is, without replaying what was done since */
    bool skips_parts; /* ignore the parts of the journal's off-site copy */
    struct restore_loss earlier_loss; /* the loss of an earlier restore; zeroed if there is none */
    char journal[PATH_MAX];
    char joined[PATH_MAX]; /* the off-site parts, joined into one journal */
    char beside[PATH_MAX]; /* the path of the hub's key file */
};

/* Returns whether the backup is a dump of a hub on PostgreSQL. */
bool restoring_has_dump(const struct restoring *r);
/* Opens the working copy of the backup, r->fresh, as the hub would, checks that the hub's keys
 * match it, and prepares it for the kiosks to sync with again. */
int restoring_check_fresh(struct restoring *r);
/* Puts the hub's key files in place, and tells the operator what is left to do. */
int restoring_finish(const struct restoring *r);

/* Replays the journal and its off-site copy, and reports and stores what is still lost. `live` is
 * the replaced database if it can be read, or NULL. */
int restoring_replay_later(struct restoring *r, struct store *store, const char *live, instant now);
int restoring_withdraw_updates(struct restoring *r, struct store *store);
int restoring_run_on_postgres(struct restoring *r);

#endif
