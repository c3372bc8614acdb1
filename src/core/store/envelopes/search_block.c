#include "core/store/envelopes/search_block.h"

#include "core/store/internal.h"

void search_block_drop(struct store *store, const struct op_id *op)
{
    /* Only an op that can be in the search index drops its index block, because a hub erases many
     * envelopes of check-ins and visits, which are not indexed. The last condition covers an op
     * that makes a request without naming a ticket, as a wish noted in care work does. */
    db_run(store->db,
           "UPDATE search_block SET box = NULL WHERE id = (SELECT n / ?2 FROM op WHERE id = ?1"
           " AND (ticket IS NOT NULL OR kind = 'resident'"
           " OR EXISTS (SELECT 1 FROM request r WHERE r.op = op.n)))",
           "bi", op->bytes, sizeof op->bytes, (int64_t)SEARCH_BLOCK_OPS);
    db_run(store->db,
           "UPDATE search_block SET box = NULL WHERE id IN (SELECT t.op / ?2 FROM op o"
           " JOIN typed_text t ON t.record = o.n WHERE o.id = ?1 AND t.is_erased = 0)",
           "bi", op->bytes, sizeof op->bytes, (int64_t)SEARCH_BLOCK_OPS);
}

void search_block_drop_texts(struct store *store, int64_t op)
{
    /* The index block's row is inserted if it is missing. That happens if the block's only typed
     * text had arrived before the request that it belongs to. */
    if (op / SEARCH_BLOCK_OPS < store_meta_int(store, SEARCH_BLOCK_META_KNOWN, 0)) {
        db_run(store->db,
               "INSERT INTO search_block(id, until, subjects) VALUES(?1, 0, '')"
               " ON CONFLICT(id) DO UPDATE SET box = NULL",
               "i", op / SEARCH_BLOCK_OPS);
    }
}

void search_block_drop_all(struct store *store)
{
    db_run(store->db, "DELETE FROM search_block", "");
    db_run(store->db, "DELETE FROM search_subject", "");
    db_run(store->db, "DELETE FROM meta WHERE key = ?1", "s", SEARCH_BLOCK_META_KNOWN);
}
