#include "core/store/envelopes/erasure.h"

#include <stdio.h>

#include "base/str.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/internal.h"

#define META_LOG_DUE "empty_log_at"
/* Prefixes of keys in the table meta. Each is followed by the id of an op or a resident whose
 * envelopes (encrypted personal data) must be erased if they arrive later. */
#define META_BARRED_OP "erased_op."
#define META_BARRED_PERSON "erased_person."

/* A kiosk deletes an op by itself less than this many days after the op's booking or request is
 * over. */
constexpr int KIOSK_KEEPS_DAYS = 60;

void erasure_plan_to_empty_log(struct store *store)
{
    if (store_meta_int(store, META_LOG_DUE, 0) == 0) {
        store_meta_int_set(store, META_LOG_DUE,
                           store->env->wall(store->env->ctx) + ERASURE_LOG_DELAY_S);
    }
}

void erasure_reach_copies(struct store *store, const struct op_id *op)
{
    char id[2 * OP_ID_SIZE + 1], scope[48];
    erasure_plan_to_empty_log(store);
    search_block_drop(store, op);
    hex_encode(op->bytes, sizeof op->bytes, id);
    /* If the hub does not have the op, its id is recorded so that its envelope is dropped on
     * arrival. After a restore from a journal with a gap, its kiosk may still resend it. */
    db_run(store->db,
           "INSERT INTO meta(key, value) SELECT '" META_BARRED_OP "' || ?1, '1'"
           " WHERE NOT EXISTS (SELECT 1 FROM op WHERE id = ?2) ON CONFLICT DO NOTHING",
           "sb", id, op->bytes, sizeof op->bytes);
    /* Finds the kiosk that may still hold a copy of the envelope. Riders' check-ins are skipped,
     * because their envelope holds only a contact key (the hash of a phone number), which the kiosk
     * drops when the hub's verdict arrives. A kiosk keeps an open ticket of any age, so an erasure
     * ahead of schedule must always reach it. */
    struct query *query =
        db_query(store->db,
                 "SELECT o.kiosk FROM op o JOIN envelope e ON e.op = o.n WHERE o.id = ?1"
                 " AND o.kiosk <> 'hub' AND o.kind <> 'present' AND (o.arrived_at > ?2 - ?3 * 86400"
                 "  OR (o.ticket IS NOT NULL AND (e.erase_days < ?3"
                 "   OR e.erase_at IS NULL OR e.erase_at > ?2)))",
                 "bii", op->bytes, sizeof op->bytes, store->env->wall(store->env->ctx),
                 (int64_t)KIOSK_KEEPS_DAYS);
    if (query_next(query)) {
        snprintf(scope, sizeof scope, "kiosk:%s", query_text(query, 0));
        query_end(query);
        feed_put(store, "erased", id, scope, "{}");
    }
}

void erasure_bar_person(struct store *store, const char *person)
{
    db_run(store->db,
           "INSERT INTO meta(key, value) VALUES('" META_BARRED_PERSON "' || ?1, '1')"
           " ON CONFLICT DO NOTHING",
           "s", person);
}

bool erasure_bars_person(struct store *store, const char *person)
{
    return db_int(store->db, 0, "SELECT 1 FROM meta WHERE key = '" META_BARRED_PERSON "' || ?1",
                  "s", person) != 0;
}

/* Besides emptying the envelope, this marks it as due for erasure, so that an `erase` op follows
 * and tells the kiosk that made it. */
void erasure_drop_barred(struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    if (a->envelope == nullptr || !is_hub(a->store)) {
        return;
    }
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
    db_run(a->store->db,
           "UPDATE envelope SET box = NULL, contact = NULL, erase_at = ?2 WHERE op = ?1 AND EXISTS"
           " (SELECT 1 FROM meta WHERE key IN('" META_BARRED_OP "' || ?3,"
           " '" META_BARRED_PERSON "' || ?4))",
           "iiss", a->n, a->context->arrived_at, id, row_text(a->body.json, "person"));
}

void erasure_empty_log(struct store *store, instant *next_at)
{
    instant now = store->env->wall(store->env->ctx);
    instant due = store_meta_int(store, META_LOG_DUE, 0);
    if (due == 0) {
        return;
    }
    /* A due time further ahead than the delay was written by a wrong clock, and counts as due
     * now. */
    if (due <= now || due > now + ERASURE_LOG_DELAY_S) {
        if (db_empty_log(store->db)) {
            store_meta_int_set(store, META_LOG_DUE, 0);
            return;
        }
        due = now + MINUTE_S;
    }
    *next_at = *next_at == 0 || due < *next_at ? due : *next_at;
}

static void merge_erased(struct store *store, const char *id, [[maybe_unused]] const char *text,
                         const struct json_t *body)
{
    struct op_id op;
    if (body == nullptr || !hex_decode(id, op.bytes, sizeof op.bytes)) {
        return;
    }
    /* The envelope is deleted only if its op has a final verdict, because otherwise the op may have
     * to be sent again with it. */
    int64_t n = db_int(store->db, 0,
                       "SELECT n FROM op WHERE id = ?1 AND acked = 1 AND code <> 'provisional'",
                       "b", op.bytes, sizeof op.bytes);
    db_run(store->db, "DELETE FROM desk_copy WHERE op = ?1", "i", n);
    db_run(store->db, "DELETE FROM envelope WHERE op = ?1", "i", n);
    if (db_changes(store->db) > 0) {
        erasure_plan_to_empty_log(store);
    }
}

/* Tells the feed's clean-up that an erasure's row is no longer needed. It always returns true, so
 * the row leaves the feed as soon as it is old enough. */
static bool erased_is_over([[maybe_unused]] struct store *store, [[maybe_unused]] const char *id,
                           [[maybe_unused]] instant before)
{
    return true;
}

static const struct replica_row rows[] = {
    {"erased", PHASE_LAST, nullptr, merge_erased, nullptr, erased_is_over, nullptr},
    {0},
};
const struct mechanism mechanism_erasure = {.rows = rows};
