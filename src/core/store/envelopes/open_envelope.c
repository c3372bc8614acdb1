#include "core/store/envelopes/open_envelope.h"

#include "base/scope.h"
#include "core/crypto/personal.h"
#include "core/store/internal.h"
#include "lib/db/rehearsal.h"

json_t *envelope_open_box(const struct hub_keys *keys, const unsigned char *box, size_t box_len)
{
    SCOPED_SECRET_ARENA scratch = {};
    char *plain = nullptr;
    size_t len = 0;
    bool is_open = keys != nullptr && box != nullptr &&
                   personal_open(keys, &scratch, box, box_len, &plain, &len) == OK;
    return is_open ? json_loadb(plain, len, 0, nullptr) : nullptr;
}

json_t *envelope_open(struct store *store, const struct hub_keys *keys, int64_t op,
                      enum sealed_state *state)
{
    json_t *opened = nullptr;
    enum sealed_state found = SEALED_ERASED;
    struct query *query =
        db_query(store->db, "SELECT box FROM envelope WHERE op = ?1 AND box IS NOT NULL", "i", op);
    if (query_next(query)) {
        size_t len = 0;
        const unsigned char *box = query_blob(query, 0, &len);
        opened = db_is_rehearsing(store->db) ? nullptr : envelope_open_box(keys, box, len);
        if (opened != nullptr) {
            found = SEALED_OPENED;
        } else {
            found = len == 0 ? SEALED_INCOMPLETE : SEALED_UNREADABLE;
        }
        query_end(query);
    }
    if (state != nullptr) {
        *state = found;
    }
    return opened;
}
