#include "core/staff/stead.h"

#include <string.h>

#include "core/domain/number.h"
#include "core/store/ops/submit.h"
#include "core/store/records/query.h"

void stead_make_ids(struct store *store, const struct env *env, enum op_kind kind, const char *text,
                    struct op_id *op, char ticket[TICKET_SIZE])
{
    char origin[KIOSK_ID_SIZE] = "";
    struct kiosk_row own;
    unsigned char hash[HASH_SIZE];
    uint32_t random = 0;
    env->hash(env->ctx, text, strlen(text), hash);
    memcpy(op->bytes, hash, sizeof op->bytes);
    memcpy(&random, hash + sizeof op->bytes, sizeof random);
    if (ticket != NULL) {
        /* A terminal that is its own hub has a number. */
        bool is_kiosk = submit_origin(store, kind, origin) && query_kiosk(store, origin, &own);
        number_make(is_kiosk ? (uint32_t)own.number : NUMBER_OF_HUB,
                    random & ((UINT32_C(1) << 30) - 1), ticket);
    }
}

enum status stead_submit(struct store *store, const struct env *env, enum op_kind kind,
                         const struct op_id *op, const char *ticket, const char *body,
                         const struct envelope *envelope, struct verdict *out)
{
    struct buf other = {0};
    bool is_final = false;
    if (query_op_verdict(store, op, out, &is_final)) {
        return OK;
    }
    bool is_taken = ticket[0] != '\0' && query_ticket_json(store, ticket, &other, NULL);
    buf_fini(&other);
    if (is_taken) {
        return ERR_CONFLICT;
    }
    struct apply_context context = {.arrived_at = env->wall(env->ctx)};
    return store_submit_as(store, kind, body, op, envelope, &context, out);
}
