/* Sends the database reads of a kiosk's sync request in advance, so that all sync requests of a
 * batch share their round trips to PostgreSQL. */
#include "base/scope.h"
#include "base/str.h"
#include "core/store/database/feed.h"
#include "core/store/ops/fleet.h"
#include "core/store/ops/parts.h"
#include "features/remote_help/command.h"
#include "lib/db/read_ahead.h"
#include "service/sync/server_private.h"

/* The feed of changes is not read ahead for a kiosk that is more than this many entries behind,
 * unless its request is a long poll. It may get a large page of the feed, and many of those would
 * fill the memory. */
constexpr int BEHIND_MAX = 256;

void sync_server_read_ahead(struct sync_server *server, const struct sync_call *call, int64_t head)
{
    struct store *store = server->store;
    const struct sync_proof *proof = call->proof;
    if (proof == nullptr || !proof->is_authentic || !str_equal(call->path, "/v1/sync") ||
        !db_read_ahead_begin(store_db(store))) {
        return;
    }
    const struct link_session *session = server_session_find(server, call->session);
    int64_t seq = wire_int(json_object_get(proof->body, "cursor"), "seq", 0);
    bool may_wait =
        proof->ops_len == 0 && wire_int(proof->body, "wait_ms", 0) > 0 && !call->is_last_chance;
    (void)fleet_chain_get(store, proof->kiosk, &(struct fleet_chain){});
    if (session != nullptr && (may_wait || seq >= head - BEHIND_MAX)) {
        feed_read_ahead(store, session->kiosk, session->station, seq, !may_wait);
    }
    if (!may_wait) {
        SCOPED_BUF nothing = {};
        struct parts_place place;
        remote_put_open(store, proof->kiosk, &nothing);
        (void)parts_wanted(store, proof->kiosk, &place);
    }
    db_read_ahead_end(store_db(store));
}
