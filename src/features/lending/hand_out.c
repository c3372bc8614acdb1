#include "features/lending/hand_out.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/erase_at_once.h"
#include "core/store/internal.h"
#include "features/lending/content.h"
#include "features/lending/desk_loan.h"
#include "features/lending/thing.h"
#include "features/riders/card.h"

enum { EACH_MAX = 99 };

struct asked {
    struct thing_said said;
    char item[CONTENT_ID_SIZE];
    const struct supply *supply; /* NULL: the content in force has none such there */
};

bool hand_out_is_given(const struct verdict *verdict)
{
    return verdict->code == VERDICT_ACCEPTED ||
           (verdict->code == VERDICT_PROVISIONAL && verdict->reason == REASON_NO_CLOCK);
}

static bool read_asked(struct application *a, struct asked *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    int64_t n = row_int(a->body.json, "n");
    *out = (struct asked){.said = {.act = THING_GIVEN, .n = (int32_t)n}};
    struct thing_said *said = &out->said;
    bool has_station = desk_loan_is_its(a)
                           ? str_copy(said->station, sizeof said->station, a->body.station)
                           : station_of_op(a, said->station);
    if (n < 1 || n > EACH_MAX || !has_station ||
        !take_text(a->body.json, "item", out->item, sizeof out->item) ||
        !take_text(a->body.json, "group", said->group, sizeof said->group)) {
        return false;
    }
    const struct article *article = catalogue_find_article(catalogue, said->station, said->group);
    out->supply = article != NULL ? catalogue_supply_of(catalogue, article) : NULL;
    return true;
}

static bool is_named(const struct application *a)
{
    return a->envelope != NULL && a->envelope->has_contact;
}

/* Signed goods go to whoever says their number, even days later, and anybody can type a phone
 * number. So after the first minutes it takes a card or a staff member's badge. */
static bool may_repeat_number(const struct application *a, const struct supply *supply, instant at)
{
    enum { RETRY_S = 10 * MINUTE_S };
    if (!supply->is_signed) {
        return day_of_instant(at) == day_of_instant(a->judged_at);
    }
    return a->judged_at - at <= RETRY_S || card_is_key(a->envelope->contact) ||
           a->body.helper[0] != '\0';
}

/* Anybody can type a card holder's number, so that does not use up her card's share. Returns the
 * last moment at which a hand-out to the number still counts for the asking card. It does if it was
 * before the card was made, or before another card of hers ended and left its shares to the number.
 */
static instant find_number_counts_until(struct store *store, const struct holder *holder)
{
    instant until = card_is_key(holder->keys[0]) ? 0 : INT64_MAX;
    for (size_t i = 0; i < holder->n && until != INT64_MAX; i++) {
        char id[HASH_SIZE + 1] = "";
        if (!card_is_key(holder->keys[i])) {
            continue;
        }
        memcpy(id, holder->keys[i], HASH_SIZE);
        instant at =
            i == 0 ? db_int(store->db, INT64_MAX, "SELECT made_at FROM card WHERE id = ?1", "s", id)
                   : db_int(store->db, 0, "SELECT coalesce(ended_at, 0) FROM card WHERE id = ?1",
                            "s", id);
        until = at > until ? at : until;
    }
    return until;
}

static struct supply_facts gather(struct application *a, const struct supply *supply)
{
    const struct article *article = &supply->article;
    struct supply_facts facts = {
        .left = stock_left(a->store, article->station, article->group, article->count)};
    if (!is_named(a)) {
        return facts;
    }
    struct supply_days days =
        supply_period(&supply->terms, supply->terms.per, day_of_instant(a->judged_at));
    struct holder holder, own;
    card_find_holder(a->store, a->envelope->contact, &holder);
    card_find_replaced(a->store, a->envelope->contact, &own);
    instant number_counts_until = find_number_counts_until(a->store, &holder);
    for (size_t i = 0; i < holder.n; i++) {
        /* The share is one person's, but its number collects the goods, so a stranger gets none. */
        bool is_own =
            card_has_key(&own, holder.keys[i]) || (own.n > 1 && !card_is_key(holder.keys[i]));
        struct query *query = db_query(
            a->store->db,
            "SELECT h.at, h.number, h.station FROM envelope e JOIN hand_out h ON h.op = e.op"
            " WHERE e.contact = ?1 AND h.grp = ?2 AND h.at >= ?3 AND h.at < ?4 ORDER BY e.op",
            "bsii", holder.keys[i], (size_t)HASH_SIZE, article->group,
            instant_of_day(days.first, 0), instant_of_day(days.last + 1, 0));
        while (query_next(query)) {
            if (!card_is_key(holder.keys[i]) && query_int(query, 0) > number_counts_until) {
                continue;
            }
            facts.taken++;
            if (is_own && str_equal(query_text(query, 2), article->station) &&
                may_repeat_number(a, supply, query_int(query, 0))) {
                facts.number = (int32_t)query_int(query, 1);
            }
        }
        query_end(query);
    }
    return facts;
}

int64_t hand_out_find_last(struct store *store, const struct supply *supply,
                           const struct op_id *refused)
{
    struct holder holder = {};
    struct query *query = db_query(store->db,
                                   "SELECT e.contact, o.n, o.judged_at FROM op o"
                                   " JOIN envelope e ON e.op = o.n WHERE o.id = ?1",
                                   "b", refused->bytes, sizeof refused->bytes);
    size_t len = 0;
    const void *stored = query_next(query) ? query_blob(query, 0, &len) : nullptr;
    if (stored == nullptr || len != HASH_SIZE) {
        query_end(query);
        return 0;
    }
    unsigned char contact[HASH_SIZE];
    memcpy(contact, stored, sizeof contact);
    int64_t before = query_int(query, 1), last = 0;
    struct supply_days days =
        supply_period(&supply->terms, supply->terms.per, day_of_instant(query_int(query, 2)));
    query_end(query);
    card_find_holder(store, contact, &holder);
    for (size_t i = 0; i < holder.n; i++) {
        int64_t op =
            db_int(store->db, 0,
                   "SELECT coalesce(max(h.op), 0) FROM envelope e JOIN hand_out h ON h.op = e.op"
                   " WHERE e.contact = ?1 AND h.grp = ?2 AND h.at >= ?3 AND h.op < ?4",
                   "bsii", holder.keys[i], (size_t)HASH_SIZE, supply->article.group,
                   instant_of_day(days.first, 0), before);
        last = op > last ? op : last;
    }
    return last;
}

static void judge_by_terms(struct application *a, const struct asked *asked)
{
    struct supply_terms terms = asked->supply->terms;
    struct supply_facts facts = gather(a, asked->supply);
    if (!a->has_clock) { /* nobody here knows the season */
        terms.month_mask = 0;
        terms.from = terms.until = 0;
    }
    a->verdict = supply_judge(&terms, &facts, asked->said.n, a->judged_at);
    if (a->verdict.code == VERDICT_ACCEPTED && !a->has_clock) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_NO_CLOCK);
    }
}

static void judge(struct application *a)
{
    struct asked asked;
    bool is_given = row_int(a->body.json, "is_given") != 0;
    if (!read_asked(a, &asked)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (desk_loan_is_its(a) && !desk_loan_may_help(a, asked.said.station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (is_given && a->store->role == STORE_HUB) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else if (!is_given && !is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (is_hub(a->store) && a->context->arrived_at - a->judged_at > HAND_OUT_WAITS_S) {
        verdict_set(a, VERDICT_REFUSED, REASON_TOO_LATE);
    } else if (asked.supply == NULL) {
        verdict_set(a, VERDICT_REFUSED, REASON_CLOSED);
    } else {
        judge_by_terms(a, &asked);
    }
}

static void tell_excess(struct application *a, const struct asked *asked)
{
    char ref[KIOSK_ID_SIZE + GROUP_SIZE], op[24];
    struct supply_facts facts = gather(a, asked->supply);
    int32_t times = asked->supply->terms.times;
    snprintf(ref, sizeof ref, "%s/%s", asked->said.station, asked->said.group);
    snprintf(op, sizeof op, "%lld", (long long)a->n);
    if (facts.left < asked->said.n) {
        staff_add(a, HAND_OUT_OVER_STOCK, ref, op);
    }
    if (times > 0 && facts.taken >= times) {
        staff_add(a, HAND_OUT_OVER_QUOTA, ref, op);
    }
}

static instant period_end(const struct supply *supply, instant at)
{
    return instant_of_day(
        supply_period(&supply->terms, supply->terms.per, day_of_instant(at)).last + 1, 0);
}

/* New content may make a season longer: who had their share is remembered to its end. */
static void heard(struct application *a)
{
    if (a->kind != OP_PUBLISH) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue_locked(a->store);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        const struct supply *supply = &catalogue_supplies(catalogue)[i];
        day_number first =
            supply_period(&supply->terms, supply->terms.per, day_of_instant(a->judged_at)).first;
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = ?3 WHERE box IS NOT NULL AND erase_at < ?3"
               " AND op IN (SELECT op FROM hand_out WHERE item = ?1 AND at >= ?2)",
               "sii", supply->article.id, instant_of_day(first, 0),
               period_end(supply, a->judged_at));
    }
}

static void effect(struct application *a)
{
    struct asked asked;
    const struct thing_said *said = &asked.said;
    if (!hand_out_is_given(&a->verdict) || !read_asked(a, &asked)) {
        return;
    }
    if (is_hub(a->store) && asked.supply != NULL) {
        tell_excess(a, &asked);
        if (is_named(a) && card_is_key(a->envelope->contact)) {
            card_mark_holder(a->store, a->envelope->contact); /* Earlier releases sent no links. */
        }
        /* By this clock, whatever the terminal's made of the period. */
        a->over_at = period_end(asked.supply, a->judged_at) -
                     (a->envelope != NULL ? a->envelope->erase_days * (instant)DAY_S : 0);
    }
    db_run(a->store->db,
           "INSERT INTO hand_out(op, station, item, grp, n, at, number, is_for_other)"
           " VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8)",
           "isssiiii", a->n, said->station, asked.item, said->group, (int64_t)said->n, a->judged_at,
           (int64_t)supply_number(&a->op->id), (int64_t)(row_int(a->body.json, "for_other") != 0));
    stock_add_act(a, said, said->station, -said->n, 0);
    stock_change(a, said->station, said->group, -said->n);
}

void hand_out_take_back(struct application *a, int64_t op)
{
    if (is_hub(a->store)) {
        stock_change_again(a, op, 0);
        erase_at_once(a, op); /* Its kiosk then stops counting it for the card. */
    } else {                  /* a kiosk adds its unanswered ops to the hub's number */
        db_run(a->store->db,
               "INSERT INTO thing_act(op, station, grp, thing, act, at, delta)"
               " SELECT ?2, station, grp, '', 'given', ?3, n FROM hand_out h WHERE op = ?1"
               " AND EXISTS (SELECT 1 FROM thing_act own WHERE own.op = h.op)"
               " AND NOT EXISTS (SELECT 1 FROM thing_act t WHERE t.station = h.station"
               "  AND t.grp = h.grp AND t.act = 'counted' AND t.op > h.op)",
               "iii", op, a->n, a->judged_at);
    }
    db_run(a->store->db, "DELETE FROM hand_out WHERE op = ?1", "i", op);
}

/* Kiosk: remembers a hand-out that the hub has allowed, to count it if the network fails later. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    struct op_id id = {{0}};
    size_t len = 0;
    struct query *query = db_query(store->db, "SELECT id FROM op WHERE n = ?1", "i", op);
    const void *bytes = query_next(query) ? query_blob(query, 0, &len) : NULL;
    if (bytes != NULL && len == sizeof id.bytes) {
        memcpy(id.bytes, bytes, len);
    }
    query_end(query);
    if (verdict->code == VERDICT_ACCEPTED) {
        db_run(store->db,
               "INSERT INTO hand_out(op, station, item, grp, n, at, number, is_for_other)"
               " SELECT o.n, k.station, o.body ->> 'item', o.body ->> 'group',"
               " CAST(o.body ->> 'n' AS INTEGER), o.judged_at, ?2,"
               " coalesce(CAST(o.body ->> 'for_other' AS INTEGER), 0)"
               " FROM op o JOIN kiosk k ON k.id = o.kiosk"
               " WHERE o.n = ?1 AND coalesce(CAST(o.body ->> 'is_given' AS INTEGER), 0) = 0"
               " ON CONFLICT DO NOTHING",
               "ii", op, (int64_t)supply_number(&id));
    }
}

static const struct op_row ops[] = {
    {OP_HAND_OUT, BY_KIOSK, "item group n", judge, effect},
    {0},
};
static const struct derived_row derived[] = {
    {"hand_out", "op, station, item, grp, n, at, number, is_for_other"},
    {0},
};
const struct mechanism mechanism_hand_out = {
    .ops = ops, .derived = derived, .follow = follow_verdict, .heard = heard};
