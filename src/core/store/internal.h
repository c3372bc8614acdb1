/* What the files of store/ and the mechanisms share; nobody else includes this. */
#ifndef CORE_STORE_INTERNAL_H
#define CORE_STORE_INTERNAL_H

#include "base/arena.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/body.h"
#include "core/store/mechanism.h"
#include "core/store/revision.h"
#include "core/store/store.h"
#include "lib/db/db.h"

/* The chain of a kiosk's ops as far as this store has them: read once, written at commit. */
struct chain_head {
    char kiosk[KIOSK_ID_SIZE];
    char station[KIOSK_ID_SIZE];
    bool is_active;
    bool is_dirty;
    int64_t incarnation;
    int64_t last_seq;
    unsigned char chain[HASH_SIZE];
    instant last_contact;
};

/* A row whose feed entry must be written before the commit. */
struct dirty_row {
    char table[12];
    char key[CONTENT_ID_SIZE + KIOSK_ID_SIZE];
};

/* What the judge of a publication has worked out, so that its effect need not repeat it. */
struct judged_content {
    struct parsed_rows *rows;      /* of a store that shares none */
    struct json_t *before, *after; /* a copy, and the sound one that the edits make of it */
};

enum { UNTOLD_MEMOS = 127 };

struct store {
    struct db *db;
    enum store_role role;
    const struct env *env;
    const struct mechanism *const *mechanisms;
    char *path;
    const char *vfs;           /* NULL: the system's; the caller's, outlives the store */
    struct spare *spare;       /* NULL: none (spare.h) */
    bool is_spare_stale;       /* it holds something that this connection has erased */
    struct vault_state *vault; /* vault_private.h */
    bool is_read_only;
    bool is_in_batch;
    bool is_rebuilding; /* effects only: no feed, no staff list, no due list */
    bool feeds_rebuild; /* The feed is written although the store is rebuilding. */
    struct chain_head *heads;
    size_t heads_len;
    struct dirty_row *dirty;
    size_t dirty_len, dirty_cap;
    /* Numbers that only this batch hands out; 0: to be read. */
    int64_t next_n;         /* of the next op's row */
    int64_t head_seq;       /* of the feed, plus 1 */
    bool has_new_events;    /* of tickets, since features/news/showings.c last looked */
    bool is_nobody_waiting; /* no op waits for a ticket; false: to be read */
    struct arena catalogue_arena;
    struct catalogue *catalogue;  /* of the content in force; NULL: to be read */
    struct judged_content judged; /* It is empty between ops. */
    int64_t foreign_version;      /* of the database, when the catalogue was last held against it */
    bool is_frozen;            /* A store that only reads is held, so nothing in it can change. */
    bool is_catalogue_checked; /* since it was frozen */
    bool knows_setup;          /* `setup_at` is kept as long as the catalogue. */
    instant setup_at;
    instant copies_end; /* when a copy from before an upgrade must go; 0: there is none */
    /* What counting remembers of sealed entries (features/stats/indicators/measure_people.c), and
     * what ends that. */
    void *traits;
    void (*traits_fini)(void *traits);
    /* Each is one allocation of service/staff_api/untold_count.c, or NULL. */
    struct untold_memo *untold[UNTOLD_MEMOS];
    struct parsed_rows *shared_rows; /* may be NULL */
};

/* One op on its way through the store. */
struct application {
    struct store *store;
    const struct op *op;
    enum op_kind kind;
    struct op_body body;
    const struct envelope *envelope;
    const struct apply_context *context;
    int64_t n;    /* its row */
    int64_t turn; /* when its effects happen */
    instant judged_at;
    bool has_clock;
    bool has_session; /* book: its row is there */
    bool is_reduced;  /* rebook: the booking only draws places again that it already had */
    bool stays_open;  /* its envelope is needed until something else closes the ticket */
    instant over_at;  /* when the time of the envelope begins to run out; 0: not known yet */
    struct verdict verdict;
};

/* apply.c */
void verdict_set(struct application *application, enum verdict_code code, enum reason reason);
/* Of an op that only the hub accepts: refused for `reason`; without one a terminal has said no more
 * than that it knows of nothing against it. */
void verdict_set_by_hub(struct application *a, enum reason reason);
/* Of the terminal that made it; false: the hub did. */
bool station_of_op(struct application *application, char out[KIOSK_ID_SIZE]);
/* A move about a ticket this node does not have, or only the hub may decide. Returns whether the
 * verdict is already settled by proof and knowledge alone. */
bool move_settle_proof(struct application *application, bool is_known);
/* What a person must look at; the same thing is said once. */
void staff_tell(struct store *store, instant at, const char *kind, const char *ref,
                const char *detail);
/* From an effect: on the hub, and not when it is rebuilt. */
void staff_add(struct application *application, const char *kind, const char *ref,
               const char *detail);
/* Why a feature would veto this move now, although its own rule allows it; or REASON_NONE. */
enum reason apply_find_veto(struct store *store, enum op_kind kind, const char *ticket);
/* Its own mechanism's, and what others add to it. */
void apply_effect(struct application *application);
/* Ops that waited for this ticket, right after it. */
void apply_waiting(struct store *store, const char *ticket, int64_t turn, instant arrived_at);

/* parts.c: the op's box comes later. */
void parts_expect(struct application *application);
/* Pictures of a publication, {HASH: hexadecimal}; those that the content before it did not name any
 * more go. */
void pictures_publish(struct store *store, const struct json_t *pictures);
/* Recordings that no content names go at once: the voice says the text to a visit that began
 * before. */
void recordings_forget_unnamed(struct store *store);
/* Whether it is here and the content in force names it. */
bool picture_is_in_force(struct store *store, const char *hash);
/* Kiosk: a plan as the hub has it now, NULL: none. It waits if its picture is not here. */
void plan_merge(struct store *store, const char *id, const char *text, const struct json_t *body);

/* ticket.c */
/* The ticket that the n-th op makes, whatever becomes of it. One made at the hub is of the kiosk
 * that its body names. */
void ticket_add(struct store *store, const struct op *op, enum op_kind kind, int64_t n,
                const char *number);
/* Whether the op that made it has come, refused or not. */
bool ticket_is_known(struct store *store, const char *number);
/* Hub: appends the member "helper", the name of the staff member who took the step of this turn for
 * the visitor, if one did. */
void ticket_put_helper(struct store *store, const char *ticket, int64_t turn, struct buf *out);
/* Something happened to it: for its timeline, and its kiosk hears of it. */
void ticket_event_add(struct application *application, const char *ticket, const char *kind,
                      const char *note);

/* feed.c */
void feed_mark(struct store *store, const char *table, const char *key);
void feed_mark_ticket(struct store *store, const char *ticket);
void feed_put(struct store *store, const char *table, const char *key, const char *scope,
              const char *body);
void feed_flush(struct store *store);
/* No cursor is known any more: every kiosk takes a snapshot. A row that went to another scope
 * leaves those who had it no other way. */
void feed_begin_anew(struct store *store);
/* In a batch: what is given from now on belongs to a new run. */
void feed_run_add(struct store *store);
/* After a batch: another connection may hand out numbers meanwhile. */
void numbers_forget(struct store *store);

/* due.c: an op that time makes, with an id to match. */
void due_submit(struct store *store, enum op_kind kind, const char *key, instant at,
                const char *body, instant now);

/* tidy.c: has a hub, also a kiosk that is its own, do once a day what keeps it from growing for
 * ever. */
enum status tidy_begin(struct store *store) MUST_CHECK;

/* upgrade.c: brings an older database up to date. */
enum status store_upgrade(struct store *store, const struct store_options *options, char *why,
                          size_t why_size) MUST_CHECK;
/* Sets the time from which the age of a copy counts. */
void copy_date(const char *path, instant now);
/* Deletes the copies from before upgrades and restores whose time is over, by the clock and by what
 * is proved of it (due.c). */
void copies_forget(struct store *store, instant now, instant proved);

/* backup_sqlite.c: a checked copy, which takes the place of an older one only when it is whole. */
enum status backup_write(struct db *db, const char *target, char *why, size_t why_size) MUST_CHECK;

/* The ops of all tickets on the slip of ticket ?1. */
#define SLIP_OPS_SQL                                                                               \
    "(SELECT op FROM ticket WHERE number = (SELECT lead FROM ticket WHERE number = ?1 LIMIT 1)"    \
    " UNION ALL SELECT op FROM ticket WHERE lead <> number"                                        \
    " AND lead = (SELECT lead FROM ticket WHERE number = ?1 LIMIT 1))"

/* store.c and chain_heads.c */
bool is_hub(const struct store *store);
/* Does what store_open leaves out with STORE_OLDER_STAYS. */
enum status store_make_ready(struct store *store, const struct store_options *options, char *why,
                             size_t why_size) MUST_CHECK;
struct chain_head *head_find(struct store *store, const char *kiosk);
/* Ends a batch the caller began itself, by commit or rollback; another's goes on. */
enum status batch_end(struct store *store, bool is_own, enum status status) MUST_CHECK;
void heads_forget(struct store *store);
void heads_flush(struct store *store);
const struct catalogue *store_catalogue_locked(struct store *store);
void catalogue_forget(struct store *store);
/* Returns the shared rows, or those of the op that is being judged, or NULL. */
struct parsed_rows *store_parsed_rows(const struct store *store);
/* Empties store->judged. */
void store_forget_judged(struct store *store);
/* Other content is in force than before, of the same revision. */
void edition_add(struct store *store);
void due_set(struct store *store, const char *kind, const char *key, instant at);
/* Returns the timelines of a station, or with "" of all (core/content/catalogue/timetable.h). The
 * caller owns them. */
struct json_t *store_timelines(struct store *store, const char *station);
/* Has DUE_CONTENT run before all else that is due; nothing on a kiosk. */
void due_set_content(struct store *store);
/* A number in table meta; a failed write sticks in the db and fails what goes on. */
int64_t store_meta_int(struct store *store, const char *key, int64_t otherwise);
void store_meta_int_set(struct store *store, const char *key, int64_t value);
/* This machine's clock stands before what it showed last, or before any that is right: what was
 * measured by it is worth nothing. */
bool store_was_clock_set_back(struct store *store);

#endif
