/* The internals of the kiosk's encrypted storage (core/store/vault.h), shared with the rest of the
 * store. */
#ifndef CORE_STORE_VAULT_PRIVATE_H
#define CORE_STORE_VAULT_PRIVATE_H

#include "core/crypto/copy_key.h"
#include "core/store/vault.h"

struct application;
struct db;

/* The migration sets this key in the table meta for a kiosk whose rows an older software version
 * has stored in clear. */
#define META_PLAIN_ROWS "plain_rows"

/* The vault's state on one database connection. */
struct vault_state {
    bool has_key; /* The key is made when the connection encrypts its first row. */
    struct op_id key_id;
    unsigned char secret[KEY_SIZE];
    struct copy_key key;
    /* While this hook is set, feed_put passes its rows to it. That is used to encrypt the rows that
     * an older software version stored in clear. */
    void (*convert)(struct store *store, const char *feed, const char *key, const char *text);
    bool is_open, has_gaps;
    /* the vault's deletion and write counters when the decrypted tables in memory were last
     * filled */
    int64_t epoch, seq;
    instant opened_at;
};

/* Makes the connection's vault key unless it has one. This and the following functions are in
 * vault_keys.c. */
void vault_key_make(struct store *store);
/* Stores the connection's vault key, encrypted for the hub and for every staff member who lacks
 * it. */
void vault_key_store(struct store *store);
bool vault_key_open(struct store *store, const struct op_id *id, const struct member_keys *keys,
                    struct copy_key *out);
/* Removes departed staff's copies of the vault keys, and marks the keys that a current staff member
 * lacks. */
void vault_keys_follow_members(struct store *store);
bool vault_find_hub_key(struct store *store, unsigned char out[KEY_SIZE]);

/* The following functions are in vault_body.c. */
/* Appends the op's body, encrypted for the hub. Returns false and appends nothing if the body is to
 * stay as it is. */
bool vault_box(struct store *store, const struct op *op, struct buf *out);
/* Encrypts the op bodies in `db` that were stored in clear, and returns their number. */
int64_t vault_box_stored(struct store *store, struct db *db);

/* The following functions are in vault_tables_sqlite.c. */
const struct vault_table *vault_find_table(const struct store *store, const char *feed);
/* Creates the tables in memory that hide the stored tables of the same names. */
void vault_hide_tables(struct store *store);
/* Drops the tables in memory, as VACUUM requires. Returns whether there were any. */
bool vault_unhide_tables(struct store *store);
void vault_empty_tables(struct store *store);

/* The following functions are in vault_rows_sqlite.c. */
/* Appends the encrypted form of a feed row that the kiosk has received, to be put into the table
 * `stage` in place of its text. */
void vault_stage(struct store *store, const struct vault_table *table, const char *key,
                 const char *text, struct buf *out);
void vault_convert_row(struct store *store, const char *feed, const char *key, const char *text);
/* Keeps an encrypted copy of an op's body in the vault. Call it after the effect of an op of this
 * kiosk. */
void vault_keep_op(struct application *a);
/* While a kiosk merges a sync response from the hub, vault_drop_answered runs before its verdicts
 * are stored, vault_drop_refused after them, and vault_merge after its other rows. */
void vault_drop_answered(struct store *store);
void vault_drop_refused(struct store *store);
void vault_merge(struct store *store, bool is_snapshot);
void vault_forget(struct store *store, instant before);

/* The following function is in vault_upgrade_sqlite.c. */
/* Removes the plain household rows, and encrypts the op bodies, in the database copies from before
 * upgrades. */
void vault_purge_copies(struct store *store);

#endif
