/* The vault encrypts a kiosk's data about households, so that the kiosk stores none in clear.
 *
 * Rows: a feature names the tables of the feed that are sealed. The kiosk encrypts their rows as
 * they arrive, under a key that it keeps in memory only and stores sealed to each member of its
 * station. On a kiosk's connection, tables in memory hide the SQL tables of the same names, so the
 * feature's queries and effects run unchanged. vault_open fills them for a member who is signed
 * in; until then they are empty.
 *
 * Ops: the body of a sealed kind is stored and sent as {"boxed":HEX}, sealed to the hub. A copy is
 * kept among the rows until the hub has sent the rows that the op has changed. Its effect must
 * therefore be repeatable at a kiosk, and write to sealed tables only.
 *
 * A hub, also a kiosk that is its own, seals nothing. */
#ifndef CORE_STORE_VAULT_H
#define CORE_STORE_VAULT_H

#include "base/arena.h"
#include "base/buf.h"
#include "core/crypto/member.h"
#include "core/store/store.h"

struct json_t;

struct vault_table {
    /* the table's name in the feed (the rows that the hub sends to kiosks), as in its struct
     * replica_row */
    const char *feed;
    const char *sql_tables[3]; /* the SQL tables that its `merge` hook writes; NULL ends the list */
    /* SQL that selects the keys of the rows that an older software version has stored
     * unencrypted */
    const char *keys_sql;
    /* Returns the time from which the kiosk counts this row's retention period, after which it
     * deletes the row, or 0 if the row stays. May be NULL. */
    instant (*over_at)(const struct json_t *body);
};

struct vault_part {
    /* the kinds of op whose bodies are encrypted; OP_KIND_COUNT ends the list */
    const enum op_kind *ops;
    const struct vault_table *tables; /* the encrypted tables; an empty entry ends the list */
    /* SQL that removes any other unencrypted data that an older software version has stored; may be
     * NULL */
    const char *purge_sql;
};

/* ---- at a kiosk, outside a batch ---- */

/* Encrypts the data that an older software version has stored in clear. Call it on the kiosk's
 * first database connection. */
void vault_take_over(struct store *store);
/* Decrypts the rows of the vault, the kiosk's encrypted storage, with a staff member's keys, so
 * that queries on this connection see them. Calling it again reads only the new rows. */
void vault_open(struct store *store, const struct member_keys *keys);
void vault_close(struct store *store);
/* Closes the vault if ten minutes have passed since the last vault_open. Otherwise lowers *next_at,
 * the time of the caller's next wake-up or 0 for none, to when they will have. */
void vault_close_idle(struct store *store, instant *next_at);
/* Returns whether the last vault_open left out rows that it could not decrypt. That happens with a
 * new badge, until the hub has encrypted the keys for it. */
bool vault_has_gaps(const struct store *store);
bool vault_has_kind(const struct store *store, const char *kind);

/* Builds the request that asks the hub to encrypt a vault key for a member who lacks it.
 * vault_take_anew takes the hub's answer. */
bool vault_ask_anew(struct store *store, struct op_id *key, struct buf *question);
/* Stores the encrypted vault keys in the hub's response to vault_ask_anew. Call it in a batch.
 * After a response without keys, the kiosk stops asking until the staff accounts change again. */
void vault_take_anew(struct store *store, const struct op_id *key, const struct json_t *answer);

/* ---- at the hub ---- */

/* Appends the hub's response to a kiosk's vault_ask_anew: the vault key, encrypted for the staff
 * who lack it. Returns false and appends nothing if the request is of another kind. */
bool vault_answer_anew(struct store *store, const struct hub_keys *keys, const char *station,
                       const struct json_t *question, struct buf *out);
bool vault_is_boxed(const char *body);
/* Returns the op's decrypted body, or NULL if it was not encrypted for these keys and this op. */
const char *vault_unbox(const struct hub_keys *keys, const struct op *op, struct arena *arena);

#endif
