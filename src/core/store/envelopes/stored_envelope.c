#include "core/store/envelopes/stored_envelope.h"

#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"

void stored_envelope_hash(struct store *store, struct query *row, unsigned char out[HASH_SIZE])
{
    size_t len = 0;
    struct envelope envelope = {.has_contact = !query_is_null(row, 2),
                                .erase_days = (int32_t)query_int(row, 3)};
    const void *contact = query_blob(row, 2, &len);
    if (len == HASH_SIZE) {
        memcpy(envelope.contact, contact, len);
    }
    (void)str_copy(envelope.key_id, sizeof envelope.key_id, query_text(row, 0));
    envelope.box = query_blob(row, 1, &envelope.box_len);
    envelope_hash(store->env, &envelope, out);
}

void stored_envelope_rehash(struct store *store, int64_t op)
{
    unsigned char hash[HASH_SIZE];
    struct query *query = db_query(
        store->db,
        "SELECT key_id, box, contact, erase_days FROM envelope WHERE op = ?1 AND length(box) > 0",
        "i", op);
    if (query_next(query)) {
        stored_envelope_hash(store, query, hash);
        query_end(query);
        db_run(store->db, "UPDATE envelope SET hash = ?2 WHERE op = ?1", "ib", op, hash,
               sizeof hash);
    }
}
