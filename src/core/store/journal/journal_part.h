/* The journal's copy on another machine is a series of parts that continues one backup. A part is a
 * small journal with the ops that came since the part before it. It is read from the database, so a
 * hub on PostgreSQL has parts too. */
#ifndef CORE_STORE_JOURNAL_JOURNAL_PART_H
#define CORE_STORE_JOURNAL_JOURNAL_PART_H

#include "core/crypto/backup_seal.h"
#include "core/store/journal/journal.h"

/* A part's name is its backup's name, this text, and a number of six digits from 1 on. */
#define JOURNAL_PART_INFIX ".journal-"

/* A position in the hub's history of ops. */
struct journal_mark {
    char op[2 * OP_ID_SIZE + 1]; /* the newest op's id in hex, or "-" if there is no op */
    instant at;
};

enum status journal_mark_now(struct store *store, instant now, struct journal_mark *out) MUST_CHECK;

/* Encrypts the ops between the positions `from` and `to` as one part of the journal's off-site
 * copy, writes it to `fd` at the offset *at, and advances *at. `scratch` names a temporary file.
 * Returns ERR_NOT_FOUND if the store lacks the op of `from`, which means that it has a different
 * history. */
enum status journal_part_seal(struct store *store, const struct backup_sealer *sealer,
                              const struct journal_mark *from, const struct journal_mark *to,
                              const char *scratch, int fd, int64_t *at) MUST_CHECK;

struct journal_joined {
    /* Counts of parts. An unusable part is damaged, or belongs to another hub. */
    size_t used, unusable;
    /* True if a part does not begin where the backup or the previous part ends. */
    bool has_gap;
    instant whole_until; /* when the last part before any gap was made, or 0 if there is none */
};

/* Joins the files `parts`, the pieces of the journal's off-site copy, in this order into a new
 * journal at `path`. That journal holds the ops that follow those in the store. */
enum status journal_join_parts(struct store *store, char *const *parts, size_t n, const char *path,
                               struct journal_joined *out, char *why, size_t why_size) MUST_CHECK;

#endif
