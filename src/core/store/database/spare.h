/* The spare: a kiosk's second copy of what it cannot fetch from its hub, in the file PATH.spare.
 * That is its identity and its unsent ops, whose envelopes are as encrypted as in the database.
 *
 * Each line is a hash and a JSON object, so damage to one line leaves the others readable. A line
 * is appended after its op is committed and before the visitor is told. If the database lacks the
 * spare's newest op, it has therefore lost a commit. */
#ifndef CORE_STORE_DATABASE_SPARE_H
#define CORE_STORE_DATABASE_SPARE_H

#include "core/store/store.h"

struct json_t;
struct spare;

#define SPARE_ENDING ".spare"

/* Selects ops as the JSON objects that the spare file, a second copy of unsent ops, holds. The
 * ticket number comes first and last, so that it can still be found in a damaged line. */
#define SPARE_OPS_SQL                                                                              \
    "SELECT o.n, json_object('ticket', o.ticket, 'n', o.n, 'id', lower(hex(o.id)),"                \
    " 'kiosk', o.kiosk, 'incarnation', o.incarnation, 'seq', o.seq, 'kind', o.kind,"               \
    " 'wall', o.wall, 'offset', o.offset_s, 'revision', o.revision, 'body', o.body,"               \
    " 'envelope_hash', lower(hex(o.envelope_hash)), 'chain', lower(hex(o.chain)),"                 \
    " 'arrived_at', o.arrived_at, 'verdict', o.data, 'acked', o.acked, 'key_id', e.key_id,"        \
    " 'box', lower(hex(e.box)), 'contact', lower(hex(e.contact)), 'erase_days', e.erase_days,"     \
    " 'again', json_object('ticket', o.ticket)) FROM op o LEFT JOIN envelope e ON e.op = o.n"

/* The contents of a spare file, the second copy of a kiosk's identity and unsent ops. */
struct spare_contents {
    struct json_t *identity;  /* rows of the table meta, as an object; NULL if there are none */
    struct json_t *addresses; /* rows of the table setting, as an object; NULL if there are none */
    struct json_t *ops;       /* the ops, as a JSON array */
    struct op_id newest;      /* the kiosk's newest op, sent or not */
    int64_t newest_n;         /* the newest op's row number, or 0 if there is none */
    bool is_whole;            /* the file exists and no line is damaged */
};

/* Reads the spare file of a database. `key` is the kiosk's public key, and a file that belongs to
 * another key counts as missing. */
void spare_read(const char *db_path, const unsigned char key[HASH_SIZE],
                struct spare_contents *out);
/* Adds to `contents` the ops of the database at `path`, as far as it can be read. That database may
 * have a newer schema than this program knows. */
void spare_add_database(const char *path, struct spare_contents *contents);
void spare_contents_fini(struct spare_contents *contents);

/* Brings the spare file (the second copy of unsent ops) up to date with the store, which must have
 * been checked for damage, and attaches it to the store. If the file cannot be written, that is
 * logged and tried again after the next commit. */
struct spare *spare_open(struct store *store);
/* Attaches the spare file to another writing connection, which may belong to another thread. */
void spare_attach(struct spare *spare, struct store *store);
/* Closes the spare file, which may be NULL. Call this after all stores that use it are closed. */
void spare_close(struct spare *spare);

/* Brings the spare file up to date; the store calls this after each commit. This and the next
 * functions do nothing for a store without a spare file. */
void spare_follow(struct store *store);
/* Erases from the spare file the ops that the hub has acknowledged. */
void spare_trim(struct store *store);
/* Call this in a transaction that erases part of an unsent op. Its commit then rewrites the spare
 * file, which has a copy of that op. */
void spare_note_erasure(struct store *store);

#endif
