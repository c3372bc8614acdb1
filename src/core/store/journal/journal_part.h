/* The journal's copy on another machine is a series of parts that continues one backup. A part is a
 * small journal with the ops that came since the part before it. It is read from the database, so a
 * hub on PostgreSQL has parts too. */
#ifndef CORE_STORE_JOURNAL_JOURNAL_PART_H
#define CORE_STORE_JOURNAL_JOURNAL_PART_H

#include "core/crypto/backup_seal.h"
#include "core/store/journal/journal.h"

/* A part's name is its backup's name, this text, and a number of six digits from 1 on. */
#define JOURNAL_PART_INFIX ".journal-"

/* A place in the hub's history. */
struct journal_mark {
    char op[2 * OP_ID_SIZE + 1]; /* the newest op's id in hex, or "-" if there is no op */
    instant at;
};

enum status journal_mark_now(struct store *store, instant now, struct journal_mark *out) MUST_CHECK;

/* Seals what lies between the two marks, and writes it to `fd` at the offset *at, which it moves
 * on. `scratch` names a temporary file. ERR_NOT_FOUND: the store does not have the op of `from`, so
 * its history is another one. */
enum status journal_part_seal(struct store *store, const struct backup_sealer *sealer,
                              const struct journal_mark *from, const struct journal_mark *to,
                              const char *scratch, int fd, int64_t *at) MUST_CHECK;

struct journal_joined {
    size_t used, unusable; /* parts; an unusable one is damaged, or another hub's */
    bool has_gap;          /* A part does not begin where the copy or the part before it ends. */
    instant whole_until;   /* when the last part before any gap was made; 0: there is none */
};

/* Joins the parts, in this order, into a new journal at `path` that continues the store. */
enum status journal_join_parts(struct store *store, char *const *parts, size_t n, const char *path,
                               struct journal_joined *out, char *why, size_t why_size) MUST_CHECK;

#endif
