/* The steps of restoring a backup that SQLite and PostgreSQL share. Each function returns 0, or the
 * exit status after it has printed a sentence. */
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
    struct sealed sealed; /* with --recovery */
    struct unsealing unsealing;
    bool is_sealed;                /* The copy is, so only sealed parts may continue it. */
    struct buf said;               /* what is told once it is done */
    char live_hub[META_VALUE_MAX]; /* whose the replaced database is */
    bool has_kiosks;               /* the replaced database has enrolled some */
    bool has_others;               /* keys that are not the copy's, and go aside */
    bool is_keyless;               /* the copy's keys are not here */
    bool is_stranger;              /* what is replaced is another hub, which has served nobody */
    bool has_offsite;              /* the replaced database uses an off-site place */
    char lock_path[PATH_MAX];
    char file[PATH_MAX];  /* the database, or the file to which it is a link */
    char fresh[PATH_MAX]; /* the copy of the copy, beside the database */
    char aside[PATH_MAX]; /* what is replaced */
    char file_aside[PATH_MAX];
    int lock;
    int64_t first;    /* number that the replaced database has not given; 0: none is there */
    bool is_old;      /* the copy as it is, without what was done since */
    bool skips_parts; /* of the journal's off-site copy */
    struct restore_loss earlier_loss; /* zeroed if there is none */
    char journal[PATH_MAX];
    char joined[PATH_MAX]; /* the parts as one journal */
    char beside[PATH_MAX]; /* where the keys are */
};

/* Whether the copy is of a hub on PostgreSQL. */
bool restoring_has_dump(const struct restoring *r);
/* Opens r->fresh as the hub would, checks its keys, and prepares it for the kiosks' return. */
int restoring_check_fresh(struct restoring *r);
/* Puts the keys in place, and says what is left to do. */
int restoring_finish(const struct restoring *r);

/* Replays the journal and its off-site copy, and says and stores what is lost all the same. `live`
 * is the replaced database if it can be read, or NULL. */
int restoring_replay_later(struct restoring *r, struct store *store, const char *live, instant now);
int restoring_withdraw_updates(struct restoring *r, struct store *store);
int restoring_run_on_postgres(struct restoring *r);

#endif
