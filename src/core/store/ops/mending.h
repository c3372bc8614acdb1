/* Repairs a hub's tables after an older software version has worked on its op log. Such a version
 * parks the ops that it does not know (stores them without effect), and applies others by its own
 * rules and without the JSON keys that it cannot read. Mending is a rebuild that applies each
 * parked op at its own place in the order, and tells the kiosks what has changed. */
#ifndef CORE_STORE_OPS_MENDING_H
#define CORE_STORE_OPS_MENDING_H

#include "core/store/store.h"

struct application;
struct json_t;

struct mending {
    /* The older software version has applied only ops that arrived at or after this time. */
    instant since;
    /* Maps an op's id in hexadecimal to the verdict that the op had before it was parked, as JSON
     * text, or to false if the op must stay parked. */
    struct json_t *verdicts;
    /* Checks a kiosk's op as if it had just arrived, and fills in `context`. `member` is the buffer
     * for the context's member id. */
    void (*prove)(struct store *store, const struct op *op, instant made_at,
                  struct apply_context *context, char member[CONTENT_ID_SIZE]);
    /* The remaining fields are results. */
    size_t revived;
    /* True if applying an op failed. That op now stays parked, so the mending should be run
     * again. */
    bool has_failed_op;
};

/* All of the following functions must run inside a batch. */

/* Finds the verdicts that ops had before an older software version worked on them, in the journal
 * and in the databases that restores have replaced. An op that is not parked gets back the parts of
 * its verdict that the older version dropped. Defined in mending_sqlite.c. */
void mending_find_verdicts(struct store *store, struct mending *mending);
/* Rebuilds the tables with the parked ops applied, and returns whether anything has changed.
 * Defined in rebuild.c. */
bool mending_rebuild(struct store *store, struct mending *mending);

/* ---- for the files that implement this header ---- */

/* Applies the parked op in row `n`. Returns false if it stays parked. Defined in mending.c. */
bool mending_revive(struct store *store, struct mending *mending, int64_t n);
/* Applies the ops that have waited for a ticket which a formerly parked op has now made. Defined in
 * mending.c. */
void mending_release_waiting(struct store *store);
/* Judges an op that is stored already, applies it and stores the verdict. Defined in apply.c. */
void apply_again(struct application *application);

#endif
