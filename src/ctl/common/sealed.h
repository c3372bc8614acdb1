/* A hub's keys in a backup, and beside it in FILE.key.sealed: written by backup, put back by
 * restore. With them goes the authority of the counter's page, which a PC has installed, and
 * those of the page's former addresses.
 *
 * The key of the hub's own TLS stays behind. Terminals never take one again that was replaced, as
 * it may have been since the copy was made; a new one they take by themselves (hub/tls/tls.h). */
#ifndef CTL_COMMON_SEALED_H
#define CTL_COMMON_SEALED_H

#include <limits.h>
#include <stdbool.h>

#include "base/arena.h"
#include "core/crypto/hub_data.h"
#include "core/crypto/recovery.h"
#include "ctl/common/ctl.h"

/* Where a hub's files are, and who speaks of them. */
struct hub_place {
    const struct program *program;
    const char *db, *key;
};

/* All that give an int: 0, or the exit status after a sentence was printed. */

void place_name_file(char out[PATH_MAX], const char *path, const char *ending);
/* Names the key file: `given` unless it is NULL, or else PATH.key or a stand-alone kiosk's. */
void place_find_key(char out[PATH_MAX], const char *db, const char *given);
/* Loads the keys of the open database. If it has none yet, they are made. */
int place_open_keys(const struct hub_place *place, struct ctl *ctl, struct hub_keys *out);
/* The file with the public key of the recovery code. */
void place_name_recovery(const struct hub_place *place, char out[PATH_MAX]);
/* Who restores is often root, and the hub is not: what is made here belongs to whom the database
 * belonged, or its folder. SQLite does the same for the logs that it makes. */
void place_give_file(const struct hub_place *place, int fd, const char *path);
/* Writes a whole file, 0600, and gives it so. */
int place_write_file(const struct hub_place *place, const char *path, const char *text);

/* Seals the hub's keys and its backup keys to the code of this whole lock, for the file `copy`.
 * After a failure, `text` stays as it is. */
int sealed_pack(const struct hub_place *place, const struct env *env, const char *copy,
                const struct recovery_lock *lock, struct buf *text);
/* Writes that text beside the backup and says so. If it is empty, it says what is missing. */
int sealed_write(const struct hub_place *place, const char *copy, const struct buf *text);

enum { SEALED_KEYS, SEALED_COUNTER_KEY, SEALED_AUTHORITY, SEALED_LOCK, SEALED_PARTS };

/* Zeroed: nothing was opened, and the others do nothing. */
struct sealed {
    struct arena arena;
    char path[PATH_MAX];
    const char *texts[SEALED_PARTS]; /* "": none */
    const char *formers;             /* the texts of former addresses, as in sealed.c */
    size_t formers_len;
    char hub[HUB_KEY_HEX_SIZE];    /* whose they are, once they are staged */
    char lock[RECOVERY_NAME_SIZE]; /* of the code that has opened them */
    bool replaces_lock;            /* as sealed_choose_lock has decided */
};

/* code "-": the first line of stdin. */
int sealed_take_code(const struct program *program, const char *code, struct recovery *out);
/* Opens the keys in the backup, or else those beside it, or else those in a later backup or journal
 * part in the same folder. It prints and writes nothing. */
enum status sealed_unpack(const struct recovery *recovery, const char *copy,
                          struct sealed *out) MUST_CHECK;
/* Does both. */
int sealed_open(const struct program *program, const char *copy, const char *code,
                struct sealed *out);
/* Writes the files under other names, so that putting them in place needs no room. */
int sealed_stage(const struct hub_place *place, struct sealed *sealed);
/* Decides whether the typed code takes the place of this machine's. The later one of a hub's codes
 * wins, so that no restore brings a replaced code back. `is_same_hub`: the database or the key file
 * here is of the hub that is restored. */
void sealed_choose_lock(const struct hub_place *place, struct sealed *sealed, bool is_same_hub);
/* Gives the key file that is in their place, or all these files, names that begin with `aside`. */
int sealed_set_aside(const struct hub_place *place, const char *aside, bool is_all);
/* Puts in place those that are not there, and says which code opens later backups. */
int sealed_commit(const struct hub_place *place, const struct sealed *sealed);
/* Wipes it, and removes what is still staged unless place is NULL. */
void sealed_close(const struct hub_place *place, struct sealed *sealed);

#endif
