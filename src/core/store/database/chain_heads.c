/* Caches the head (the latest op) of each kiosk's chain of ops. A head is read once in a batch, and
 * written at the batch's commit. */
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

#define HEAD_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(HEAD_COLUMN_STATION, "station")                                                          \
    NEXT(HEAD_COLUMN_IS_ACTIVE, "state = 'active'")                                                \
    NEXT(HEAD_COLUMN_INCARNATION, "incarnation")                                                   \
    NEXT(HEAD_COLUMN_LAST_SEQ, "last_seq")                                                         \
    NEXT(HEAD_COLUMN_CHAIN, "chain")                                                               \
    NEXT(HEAD_COLUMN_LAST_CONTACT, "last_contact")
enum { COLUMNS_NUMBERED(HEAD_COLUMNS) };

struct chain_head *head_find(struct store *store, const char *kiosk)
{
    for (size_t i = 0; i < store->heads_len; i++) {
        if (str_equal(store->heads[i].kiosk, kiosk)) {
            return &store->heads[i];
        }
    }
    struct query *query = db_query(
        store->db, "SELECT " COLUMNS_SQL(HEAD_COLUMNS) " FROM kiosk WHERE id = ?1", "s", kiosk);
    if (!query_next(query)) {
        return nullptr;
    }
    struct chain_head head = {.is_active = query_int(query, HEAD_COLUMN_IS_ACTIVE) != 0,
                              .incarnation = query_int(query, HEAD_COLUMN_INCARNATION),
                              .last_seq = query_int(query, HEAD_COLUMN_LAST_SEQ),
                              .last_contact = query_int(query, HEAD_COLUMN_LAST_CONTACT)};
    size_t len = 0;
    const void *chain = query_blob(query, HEAD_COLUMN_CHAIN, &len);
    if (len == sizeof head.chain) {
        memcpy(head.chain, chain, len);
    }
    str_copy(head.kiosk, sizeof head.kiosk, kiosk);
    str_copy(head.station, sizeof head.station, query_text(query, HEAD_COLUMN_STATION));
    query_end(query);
    store->heads = xrealloc(store->heads, (store->heads_len + 1) * sizeof head);
    store->heads[store->heads_len] = head;
    return &store->heads[store->heads_len++];
}

void heads_forget(struct store *store)
{
    store->heads_len = 0;
}

/* Writes the chain heads that have changed, and empties the cache, because another process may
 * change them before the next batch. */
void heads_flush(struct store *store)
{
    for (size_t i = 0; i < store->heads_len; i++) {
        const struct chain_head *head = &store->heads[i];
        if (head->is_dirty) {
            db_run(store->db,
                   "UPDATE kiosk SET incarnation = ?2, last_seq = ?3, chain = ?4,"
                   " last_contact = ?5 WHERE id = ?1",
                   "siibi", head->kiosk, head->incarnation, head->last_seq, head->chain,
                   sizeof head->chain, head->last_contact);
        }
    }
    heads_forget(store);
}
