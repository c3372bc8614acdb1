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
    const char *feed;          /* as in its struct replica_row */
    const char *sql_tables[3]; /* that its `merge` writes; NULL ends them */
    const char *keys_sql;      /* selects the keys of the rows that an earlier release has stored */
    /* From when the kiosk's time for forgetting this row runs; 0: it stays. May be NULL. */
    instant (*over_at)(const struct json_t *body);
};

struct vault_part {
    const enum op_kind *ops;          /* OP_KIND_COUNT ends them */
    const struct vault_table *tables; /* an empty one ends them */
    const char *purge_sql; /* removes what else an earlier release has stored; may be NULL */
};

/* ---- at a kiosk, outside a batch ---- */

/* For the first connection: seals what an earlier release has stored in clear. */
void vault_take_over(struct store *store);
/* Makes the sealed rows readable on this connection. Calling it again reads only what is new. */
void vault_open(struct store *store, const struct member_keys *keys);
void vault_close(struct store *store);
/* Closes ten minutes after the last vault_open. Lowers *next_at, where 0 is none, to that time. */
void vault_close_idle(struct store *store, instant *next_at);
/* Whether the last vault_open left out rows. That happens to a new badge until the hub has sealed
 * the keys to it. */
bool vault_has_gaps(const struct store *store);
bool vault_has_kind(const struct store *store, const char *kind);

/* The question for the hub about a key that a member lacks, and its answer. */
bool vault_ask_anew(struct store *store, struct op_id *key, struct buf *question);
/* In a batch. An answer without keys ends the asking until the members change again. */
void vault_take_anew(struct store *store, const struct op_id *key, const struct json_t *answer);

/* ---- at the hub ---- */

/* False: the question is not of vault_ask_anew, and nothing is appended. */
bool vault_answer_anew(struct store *store, const struct hub_keys *keys, const char *station,
                       const struct json_t *question, struct buf *out);
bool vault_is_boxed(const char *body);
/* Returns the body in clear, or NULL if it is not boxed for these keys and this op. */
const char *vault_unbox(const struct hub_keys *keys, const struct op *op, struct arena *arena);

#endif
