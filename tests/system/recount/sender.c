#include "system/recount/sender.h"

#include <string.h>

#include "base/str.h"
#include "core/store/ops/fleet.h"

enum status sender_enrol(struct sender *sender, struct store *hub, const char *station,
                         const unsigned char key[HASH_SIZE], instant now)
{
    struct kiosk_row row;
    *sender = (struct sender){};
    enum status status = fleet_enroll_key(hub, station, key, now, sender->id);
    if (status != OK) {
        return status;
    }
    if (!query_kiosk(hub, sender->id, &row)) {
        return ERR_NOT_FOUND;
    }
    sender->number = (uint32_t)row.number;
    return OK;
}

enum status sender_send(struct sender *sender, struct store *hub, const struct env *env,
                        struct op *op, const struct envelope *envelope, struct verdict *out)
{
    struct apply_context context = {.arrived_at = env->wall(env->ctx), .proof = PROOF_GENUINE};
    env->random(env->ctx, op->id.bytes, sizeof op->id.bytes);
    str_copy(op->kiosk, sizeof op->kiosk, sender->id);
    op->incarnation = 1;
    op->seq = ++sender->seq;
    op->wall = context.arrived_at;
    op->has_offset = true;
    op->has_envelope = envelope != nullptr;
    if (envelope != nullptr) {
        envelope_hash(env, envelope, op->envelope_hash);
    }
    op_chain(env, sender->chain, op, op->chain);
    memcpy(sender->chain, op->chain, sizeof sender->chain);
    return store_apply(hub, op, envelope, &context, out);
}
