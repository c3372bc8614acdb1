/* Giving a need to a taker, and taking it back. */
#include "features/matching/need.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/passed.h"
#include "core/staff/right.h"
#include "core/store/early_move.h"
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
    if (is_need && !is_order && need.status.state == REQUEST_WITHDRAWN) {
        return REASON_NONE;
    }
    if (!is_need || need_offering(&reader, need.request->id) != NULL || need.is_closed) {
        return REASON_NOT_ALLOWED_NOW;
    }
    bool has_taker = need_taker(&reader, need.ticket)[0] != '\0';
    if (!is_order) {
        return need_helper(a->store, need.ticket, arena)[0] != '\0' ? REASON_NONE
                                                                    : REASON_NOT_ALLOWED_NOW;
    }
    const struct offer *offer = offer_by_id(a->store, reader.catalogue, id, arena);
    bool is_offered = offer != NULL && offer->sort != OFFER_JOB &&
                      offer_stands(offer, a->judged_at) && str_equal(offer->station, need.station);
    return need.owner[0] == '\0' ? REASON_NOT_ALLOWED_NOW
           : has_taker           ? REASON_NEED_ORDERED
           : is_offered          ? REASON_NONE
                                 : REASON_OFFER_GONE;
}

static bool is_withdrawn(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM request WHERE ticket = ?1 AND state = 'withdrawn'", "s",
                  a->body.ticket) != 0;
}

static void order_judge(struct application *a)
{
    struct arena arena = {0};
    enum reason reason = judge_order(a, &arena);
    arena_fini(&arena);
    verdict_set_by_hub(a, reason);
    a->verdict.concerns_others = reason == REASON_NONE && is_hub(a->store) && is_withdrawn(a);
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
    if (!a->verdict.concerns_others) { /* A withdrawn request is not arranged in another way. */
        ticket_event_add(a, a->body.ticket, op_kind_word(a->kind),
                         offer != NULL ? offer_from_words(catalogue, offer, LANG_ZH, &arena) : "");
    }
    arena_fini(&arena);
}

/* A helper gets no message, so staff must take the order back before another party has the work. */
static void vet_second_party(struct application *a)
{
    bool is_job = a->kind == OP_JOB_PASS;
    bool is_passing = is_job || (a->kind == OP_TRANSFER && passed_measure_system(a->body.to) > 0);
    if (!is_hub(a->store) || !is_passing) {
        return;
    }
    if (!need_allows_party(a->store, a->body.ticket,
                           is_job ? row_text(a->body.json, "party") : "")) {
        verdict_set(a, VERDICT_REFUSED, REASON_NEED_ORDERED);
    } else if (is_job) {
        a->verdict.concerns_others = true;
    }
}

/* Finds the merged request that takes the lead when this one, which has an order, is withdrawn. */
static bool find_heir(struct application *a, char out[TICKET_SIZE])
{
    struct query *row = db_query(
        a->store->db,
        "SELECT r.ticket FROM need_order n JOIN request r ON r.merged_into = n.ticket"
        " WHERE n.ticket = ?1 AND r.merged_into <> '' AND r.state <> 'withdrawn' ORDER BY r.op LIMIT 1",
        "s", a->body.ticket);
    bool has_heir = query_next(row) && str_copy(out, TICKET_SIZE, query_text(row, 0));
    query_end(row);
    return has_heir;
}

static void vet(struct application *a)
{
    char heir[TICKET_SIZE];
    vet_second_party(a);
    if (is_hub(a->store) && a->kind == OP_WITHDRAW && find_heir(a, heir)) {
        a->verdict.concerns_others = true;
        a->verdict.next[0] = '\0'; /* The ordered item does not go back on the list (offer.c). */
    }
}

static void pass_order_on(struct application *a, const char *heir)
{
    struct arena arena = {0};
    struct application later = *a; /* The heir's event of this turn says that it goes on. */
    later.turn += TURN_STEP / 2;
    const char *helper = need_helper(a->store, a->body.ticket, &arena);
    if (helper[0] != '\0') {
        db_run(a->store->db, "UPDATE need_order SET ticket = ?2 WHERE ticket = ?1", "ss",
               a->body.ticket, heir);
        ticket_event_add(&later, heir, op_kind_word(OP_NEED_ORDER), helper);
    }
    arena_fini(&arena);
}

static void after_apply(struct application *a)
{
    char heir[TICKET_SIZE];
    if (a->kind == OP_JOB_PASS && a->verdict.concerns_others) {
        db_run(a->store->db, "DELETE FROM need_order WHERE ticket = ?1", "s", a->body.ticket);
    } else if (a->kind == OP_WITHDRAW && a->verdict.concerns_others && find_heir(a, heir)) {
        pass_order_on(a, heir);
    }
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
    struct arena arena = {0};
    bool was_ordered =
        db_int(store->db, 0,
               "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = 'need_order' LIMIT 1", "s",
               ticket) != 0;
    /* A party's name could tell what a discreet request is about. */
    put_text(out, "taker",
             kind == NULL || request_is_discreet(catalogue, kind)
                 ? need_helper(store, ticket, &arena)
                 : need_taker(&(struct need_reader){store, catalogue, "", &arena}, ticket));
    arena_fini(&arena);
    put_int(out, "is_need",
            kind != NULL &&
                (catalogue_has_needs(catalogue, kind->id) ||
                 (was_ordered && catalogue_has_needs(catalogue->retired, kind->id))) &&
                !request_is_discreet(catalogue, kind));
}

const struct mechanism mechanism_need = {.describe_request = put_taker,
                                         .vet = vet,
                                         .attend = after_apply,
                                         .ops = ops,
                                         .derived = derived,
                                         .ledger = &matching_ledger};
