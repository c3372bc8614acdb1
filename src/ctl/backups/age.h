/* What restore says of how old a copy is, and of what is to come again. */
#ifndef CTL_BACKUPS_AGE_H
#define CTL_BACKUPS_AGE_H

#include "base/buf.h"
#include "base/instant.h"
#include "core/store/store.h"

/* Each appends lines about the copy that `store` is. */
void age_put_copy(struct store *store, instant now, struct buf *out);
/* Against a database or journal that is there; what: "the journal". */
void age_put_against(struct store *store, const char *path, const char *what, struct buf *out);
/* After the journal was replayed; replaced: the database that it replaces, or NULL.
 * goes_on: that one went on from the copy, and what is no op was taken from it. */
void age_put_rest(struct store *store, const char *replaced, bool goes_on, instant now,
                  struct buf *out);

#endif
