/* Which of a kiosk's ops a hub with a full disk still stores (core/store/disk/reserve.h). */
#include "core/store/disk/reserve.h"
#include "core/store/internal.h"
#include "features/escalation/content.h"
#include "service/sync/server_private.h"

static bool is_urgent_request(struct handling *h, const struct op *op)
{
    const struct catalogue *catalogue = store_catalogue_locked(h->server->store);
    json_auto_t *body = json_loads(op->body, 0, nullptr);
    const struct request_kind *kind = catalogue_find_request(catalogue, wire_text(body, "request"));
    const struct urgency *urgency =
        kind != nullptr ? request_find_urgency(kind, wire_text(body, "urgency")) : nullptr;
    return urgency != nullptr &&
           escalation_is_urgent(catalogue_find_escalation(catalogue, h->session->station), urgency);
}

/* Returns whether a hub with a full disk must refuse this sync request's ops for now. Ops are
 * stored in order, so those before an alarm's op are stored with it. While an alarm waits for a
 * responder, the op in which staff accept it may be queued behind more ops than one sync request
 * holds. */
bool server_must_defer_ops(struct handling *h)
{
    const struct sync_proof *proof = h->proof;
    if (!h->call->is_disk_full || proof->ops_len == 0) {
        return false;
    }
    for (size_t i = 0; i < proof->ops_len; i++) {
        const struct op *op = &proof->ops[i].op.op;
        int kind = proof->ops[i].form != WIRE_OP_NONE ? op_kind_parse(op->kind) : -1;
        if (kind >= 0 && (reserve_covers((enum op_kind)kind) ||
                          (kind == OP_FILE && op->body != nullptr && is_urgent_request(h, op)))) {
            return false;
        }
    }
    return wire_int(h->body, "remaining", 0) == 0 ||
           db_int(h->server->store->db, 0,
                  "SELECT 1 FROM alarm WHERE closed_at = 0 AND arrived_at = 0 AND raised_at > ?1"
                  " LIMIT 1",
                  "i", server_now(h) - DAY_S) == 0;
}
