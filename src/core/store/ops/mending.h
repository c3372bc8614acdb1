/* Repairs a hub's tables after an older release has worked on its log. An older release that works
 * on the log parks the ops that it does not know, and applies others by its own rules and without
 * the keys that it cannot read. Mending is a rebuild that gives each parked op its effect at its
 * own turn, and tells the kiosks what has changed. */
#ifndef CORE_STORE_OPS_MENDING_H
#define CORE_STORE_OPS_MENDING_H

#include "core/store/store.h"

struct application;
struct json_t;

struct mending {
    instant since; /* The older release has applied no op that arrived before then. */
    /* By an op's id in hexadecimal: the verdict that it had before it was parked, as JSON text, or
     * false if the op must stay parked. */
    struct json_t *verdicts;
    /* Checks a kiosk's op as if it arrived. `member` is room for the context's member. */
    void (*prove)(struct store *store, const struct op *op, instant made_at,
                  struct apply_context *context, char member[CONTENT_ID_SIZE]);
    /* The results: */
    size_t revived;
    bool has_failed_op; /* Applying an op failed. That op now stays parked, so try again. */
};

/* All of these run inside a batch. */

/* mending_sqlite.c: finds the earlier verdicts in the journal and in the databases that restores
 * have replaced. An op that is not parked gets back what the older release dropped of its verdict.
 */
void mending_find_verdicts(struct store *store, struct mending *mending);
/* rebuild.c: returns whether anything has changed. */
bool mending_rebuild(struct store *store, struct mending *mending);

/* ---- for the files behind this header ---- */

/* mending.c: returns false if the parked op of this row stays as it is. */
bool mending_revive(struct store *store, struct mending *mending, int64_t n);
/* mending.c: applies the ops that have waited for a ticket which a revived op has made. */
void mending_release_waiting(struct store *store);
/* apply.c: judges an op that has its row already, applies it and stores the verdict. */
void apply_again(struct application *application);

#endif
