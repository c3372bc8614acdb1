/* The internals of the kiosk's encrypted storage (core/store/vault.h), shared with the rest of the
 * store. */
#ifndef CORE_STORE_VAULT_PRIVATE_H
#define CORE_STORE_VAULT_PRIVATE_H

#include "core/crypto/copy_key.h"
#include "core/store/vault.h"

struct application;
struct db;

/* The migration sets this for a kiosk whose rows an earlier release has stored. */
#define META_PLAIN_ROWS "plain_rows"

/* Of one connection. */
struct vault_state {
    bool has_key; /* It is made when the connection seals its first row. */
    struct op_id key_id;
    unsigned char secret[KEY_SIZE];
    struct copy_key key;
    /* While this is set, feed_put passes its rows to it. */
    void (*convert)(struct store *store, const char *feed, const char *key, const char *text);
    bool is_open, has_gaps;
    int64_t epoch, seq; /* how far the tables in memory have followed */
    instant opened_at;
};

/* vault_keys.c */
void vault_key_make(struct store *store);
/* Stores the connection's key, sealed to the hub and to every member who lacks it. */
void vault_key_store(struct store *store);
bool vault_key_open(struct store *store, const struct op_id *id, const struct member_keys *keys,
                    struct copy_key *out);
/* Takes the keys from former members, and marks those that a member lacks. */
void vault_keys_follow_members(struct store *store);
bool vault_find_hub_key(struct store *store, unsigned char out[KEY_SIZE]);

/* vault_body.c */
/* False: the body stays as it is, and nothing is appended. */
bool vault_box(struct store *store, const struct op *op, struct buf *out);
/* Boxes the bodies in `db` that were stored in clear. Returns how many. */
int64_t vault_box_stored(struct store *store, struct db *db);

/* vault_tables_sqlite.c */
const struct vault_table *vault_find_table(const struct store *store, const char *feed);
/* Makes the tables in memory. */
void vault_hide_tables(struct store *store);
/* Drops them, which VACUUM needs. Returns whether there were any. */
bool vault_unhide_tables(struct store *store);
void vault_empty_tables(struct store *store);

/* vault_rows_sqlite.c */
/* Appends what is staged in place of the row's text. */
void vault_stage(struct store *store, const struct vault_table *table, const char *key,
                 const char *text, struct buf *out);
void vault_convert_row(struct store *store, const char *feed, const char *key, const char *text);
/* After the effect of an op of this kiosk. */
void vault_keep_op(struct application *a);
/* The steps of a merge: before and after its verdicts, and after its other rows. */
void vault_drop_answered(struct store *store);
void vault_drop_refused(struct store *store);
void vault_merge(struct store *store, bool is_snapshot);
void vault_forget(struct store *store, instant before);

/* vault_upgrade_sqlite.c */
/* Removes the rows, and boxes the bodies, in the copies from before upgrades. */
void vault_purge_copies(struct store *store);

#endif
