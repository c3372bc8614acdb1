/* Giving a need to a taker, and taking it back. */
#include "features/matching/need.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/matching/content.h"
#include "features/matching/pages.h"

static enum reason judge_order(struct application *a, struct arena *arena)
{
    char id[2 * CONTENT_ID_SIZE];
    struct need need;
    struct need_reader reader = {a->store, store_catalogue_locked(a->store), "", arena};
    bool is_order = a->kind == OP_NEED_ORDER;
    if (!take_text(a->body.json, "offer", id, sizeof id) || (id[0] != '\0') != is_order) {
        return REASON_BAD_BODY;
    }
    struct query *query = db_query(
        a->store->db,
        "SELECT k.station FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1", "s",
        a->body.ticket);
    if (!query_next(query)) {
        return is_hub(a->store) ? REASON_UNKNOWN_TICKET : REASON_NONE;
    }
    reader.station = arena_strdup(arena, query_text(query, 0));
    query_end(query);
    if (!right_holds(a, RIGHT_SETTLE, a->body.ticket)) {
        return REASON_NO_RIGHT;
    }
    bool is_need = need_find(&reader, a->body.ticket, &need) && need.kinds[0] != '\0';
    if (!is_need && !is_order && !is_hub(a->store)) {
        return REASON_NONE; /* Only the hub knows a retired form or kind of help. */
    }
    if (!is_need || need_offering(&reader, need.request->id) != NULL || need.is_closed) {
        return REASON_NOT_ALLOWED_NOW;
    }
    bool has_taker = need_taker(&reader, need.ticket)[0] != '\0';
    if (!is_order) {
        return has_taker ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
    }
    const struct offer *offer = offer_by_id(a->store, reader.catalogue, id, arena);
    bool is_offered = offer != NULL && offer->sort != OFFER_JOB &&
                      offer_stands(offer, a->judged_at) && str_equal(offer->station, need.station);
    return need.owner[0] == '\0' ? REASON_NOT_ALLOWED_NOW
           : has_taker           ? REASON_NEED_ORDERED
           : is_offered          ? REASON_NONE
                                 : REASON_OFFER_GONE;
}

static void order_judge(struct application *a)
{
    struct arena arena = {0};
    enum reason reason = judge_order(a, &arena);
    arena_fini(&arena);
    verdict_set_by_hub(a, reason);
}

static void order_effect(struct application *a)
{
    if (!is_hub(a->store)) {
        return;
    }
    struct arena arena = {0};
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    const struct offer *offer =
        offer_by_id(a->store, catalogue, row_text(a->body.json, "offer"), &arena);
    db_run(a->store->db, "DELETE FROM need_order WHERE ticket = ?1", "s", a->body.ticket);
    if (offer != NULL) {
        db_run(a->store->db,
               "INSERT INTO need_order(ticket, offer, partner, ordered_at) VALUES(?1, ?2, ?3, ?4)",
               "sssi", a->body.ticket, offer->id, offer->partner, a->judged_at);
    }
    ticket_event_add(a, a->body.ticket, op_kind_word(a->kind),
                     offer != NULL ? offer_from_words(catalogue, offer, LANG_ZH, &arena) : "");
    arena_fini(&arena);
}

static const struct op_row ops[] = {
    {OP_NEED_ORDER, BY_STAFF, "by ticket offer", order_judge, order_effect},
    {OP_NEED_RECALL, BY_STAFF, "by ticket", order_judge, order_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"need_order", "ticket, offer, partner, ordered_at"},
    {0},
};
/* Who does it in the owner's stead, and whether somebody could be looked for. */
static void put_taker(struct store *store, const char *ticket, const struct request_kind *kind,
                      struct buf *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct query *query = db_query(store->db,
                                   "SELECT note FROM ticket_event WHERE ticket = ?1 AND kind"
                                   " IN('need_order','need_recall') ORDER BY turn DESC LIMIT 1",
                                   "s", ticket);
    bool was_ordered = query_next(query);
    put_text(out, "taker", was_ordered ? query_text(query, 0) : "");
    query_end(query);
    put_int(out, "is_need",
            kind != NULL &&
                (catalogue_has_needs(catalogue, kind->id) ||
                 (was_ordered && catalogue_has_needs(catalogue->retired, kind->id))) &&
                !request_is_discreet(catalogue, kind));
}

const struct mechanism mechanism_need = {
    .describe_request = put_taker, .ops = ops, .derived = derived, .ledger = &matching_ledger};
