/* A mechanism is one of the few things the code can do: booking, requests, calls … It is one file,
 * which ends with its rows, and one line in service/registry/features.c; applying,
 * submitting, the feed, merging and rebuilding go through the list. Each table ends with an empty
 * row; one that a mechanism does not need is NULL. */
#ifndef CORE_STORE_MECHANISM_H
#define CORE_STORE_MECHANISM_H

#include "base/buf.h"
#include "core/domain/mechanism.h"

struct hub_keys;
struct json_t;
struct member;

enum op_flags {
    BY_HUB = 0,   /* made by the hub, by time or by staff; a kiosk's is refused */
    BY_KIOSK = 1, /* made at kiosks */
    BY_STAFF = 2, /* made at the hub, and at kiosks by who is signed in */
    /* A verdict that comes along does not stand for its signer's right: the judge is asked whether
     * it says REASON_NO_RIGHT. For what reaches beyond one station. */
    RIGHT_ALWAYS = 4,
};

struct op_row {
    enum op_kind kind;
    unsigned flags;
    const char *members; /* of the body that must be there, with a space between them */
    /* Decides on facts gathered by SQL and writes nothing. */
    void (*judge)(struct application *application);
    /* Writes what the verdict changes and judges nothing. */
    void (*effect)(struct application *application);
};

/* In which order a kiosk merges what came: a row finds there what it hangs on. */
enum merge_phase {
    PHASE_CONTENT,
    PHASE_KIOSKS,
    PHASE_PLACES,
    PHASE_VERDICT,
    PHASE_TICKET,
    PHASE_LAST,
    PHASE_COUNT
};

/* A table of the feed. */
struct replica_row {
    const char *table;
    enum merge_phase phase;
    /* Hub: writes the row's entry (feed_put) after it was marked (feed_mark). NULL: never marked,
     * written where it changes. */
    void (*put)(struct store *store, const char *key);
    /* Kiosk: takes a row over; body is NULL for one that was deleted, text is body as it came. */
    void (*merge)(struct store *store, const char *key, const char *text,
                  const struct json_t *body);
    /* Kiosk: what did not come again with a snapshot is gone, but for what `own`, this kiosk,
     * knows better. Before anything is merged. May be NULL. */
    void (*drop)(struct store *store, const char *own);
    /* Hub: whether what the row tells was over before this, so that nobody needs to hear of it any
     * more. NULL: it stays until it is deleted. */
    bool (*is_over)(struct store *store, const char *key, instant before);
    /* Kiosk: deletes what was over before this. May be NULL. */
    void (*forget)(struct store *store, instant before);
};

/* A table that a rebuild clears and makes again from the ops, and the columns that must come out
 * the same; the rest of a row is bookkeeping of its own. */
struct derived_row {
    const char *table, *columns;
};

/* What the tickets are that its ops make (op_makes_ticket). Each has its row in table ticket, with
 * the op that made it; how it stands is in a table of the mechanism, unless it was refused at once.
 */
struct ticket_row {
    const char *kind; /* in table ticket, and in what is told of a ticket */
    /* Appends the ticket's members (put_text, put_int); false: nothing came of it. With keys, which
     * may be NULL, its typed texts are opened. */
    bool (*put)(struct store *store, const struct hub_keys *keys, const char *number,
                struct buf *out);
    /* Kiosk: takes over how it stands at the hub. */
    void (*merge)(struct store *store, const char *number, const struct json_t *body);
    /* Kiosk: back to before there was a verdict, which then follows again. */
    void (*reset)(struct store *store, int64_t op);
    /* Kiosk: deletes what was over before this, of OLD_OPS, and then tickets that have nothing
     * left. */
    void (*forget)(struct store *store, instant before);
    /* Hub: whether it was over before this. */
    bool (*is_over)(struct store *store, const char *number, instant before);
};
/* Kiosk: ops that need not be kept, by ?1, an instant. When one was made by a clock that nobody
 * trusts is known from those after it. */
#define OLD_OPS                                                                                    \
    "(SELECT n FROM op WHERE acked = 1 AND ((offset_s IS NOT NULL AND judged_at < ?1)"             \
    " OR (offset_s IS NULL AND n < (SELECT max(n) FROM op WHERE acked = 1 AND judged_at < ?1"      \
    " AND offset_s IS NOT NULL))))"

/* What happens by time on the hub: due_set(kind, key, at) has it run then. It must delete its row
 * or set it anew. */
#define DUE_CONTENT "content" /* what content in force means for what was done under another */
struct due_row {
    char kind[16];
    char key[CONTENT_ID_SIZE];
    instant at;
};
struct due_kind {
    const char *kind;
    void (*run)(struct store *store, const struct due_row *due, instant now);
    /* Required. The clock was ahead and has been set back: corrects the times that it gave. */
    void (*after_wrong_clock)(struct store *store, const char *kind, instant now);
};
/* Moves the kind's later timers to this time. It is the hook for work that may run early. */
void due_run_by(struct store *store, const char *kind, instant at);
/* The hook for timers whose time is a date that somebody was told. */
void due_keep(struct store *store, const char *kind, instant now);

/* What members are in charge of beside requests; it changes hands with those (core/staff/owner.h).
 */
struct charge_row {
    /* How many this member has, as far as this node knows. */
    int64_t (*count)(struct store *store, const char *member);
    /* Whether the other may have all of them. */
    bool (*may_pass)(struct store *store, const char *from, const struct member *to);
    /* Hub, in an effect: they are the other's, or, with "", nobody's. */
    void (*pass)(struct application *application, const char *from, const char *to);
    /* Hub, in an effect: those that the member's new role and grids no longer cover are nobody's.
     */
    void (*narrow)(struct application *application, const struct member *before,
                   const struct member *now);
};

const struct op_row *op_row_of(const struct store *store, enum op_kind kind);
const struct mechanism *mechanism_of(const struct store *store, enum op_kind kind);
/* Whether visitors make ops of this kind at kiosks; the others are the hub's and staff's. */
bool op_is_of_kiosks(const struct store *store, enum op_kind kind);
/* Whether staff who are signed in at a kiosk make them there. */
bool op_is_of_staff(const struct store *store, enum op_kind kind);

#endif
