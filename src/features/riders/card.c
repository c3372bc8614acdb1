/* 骑手卡: cards for riders, by the op that made them. */
#include "features/riders/card.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/internal.h"

enum { ID_LEN = 32, ID_SIZE = ID_LEN + 1 };

static bool take_id(const struct application *a, char id[ID_SIZE])
{
    return take_text(a->body.json, "card", id, ID_SIZE) && strlen(id) == ID_LEN &&
           strspn(id, "0123456789abcdef") == ID_LEN;
}

/* ---- the op ---- */

/* Whichever of the two was made first is in force no more. Of one terminal's that is the one it
 * told of first, whatever its clock said: it has ended that one already. */
static void judge_former(struct application *a, const char *id)
{
    struct query *query = db_query(
        a->store->db,
        "SELECT c.id, c.made_at, o.kiosk FROM card c JOIN envelope e ON e.op = c.op"
        " JOIN op o ON o.n = c.op"
        " WHERE e.contact = ?1 AND c.ended_at IS NULL ORDER BY c.made_at DESC, c.id LIMIT 1",
        "b", a->envelope->contact, sizeof a->envelope->contact);
    if (query_next(query)) {
        bool is_later =
            a->judged_at >= query_int(query, 1) || str_equal(query_text(query, 2), a->op->kiosk);
        str_copy(a->verdict.next, sizeof a->verdict.next, is_later ? query_text(query, 0) : id);
        query_end(query);
    }
}

static void card_judge(struct application *a)
{
    char id[ID_SIZE];
    if (!take_id(a, id) || a->envelope == NULL || !a->envelope->has_contact) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    if (db_int(a->store->db, 0, "SELECT 1 FROM card WHERE id = ?1 AND op IS NOT NULL", "s", id)) {
        verdict_set(a, VERDICT_REFUSED, REASON_TAKEN);
        return;
    }
    judge_former(a, id);
    /* It works at once where it was made; only the hub knows the others of the same number. */
    verdict_set(a, is_hub(a->store) ? VERDICT_ACCEPTED : VERDICT_PROVISIONAL,
                is_hub(a->store) ? REASON_NONE : REASON_AWAITING_HUB);
}

/* A restored hub may hear of the end before it hears of the card: then a row without an op waits
 * for it. */
static void end_card(struct store *store, const char *id, instant at)
{
    db_run(store->db,
           "INSERT INTO card(id, made_at, ended_at) VALUES(?1, ?2, ?2) ON CONFLICT(id) DO UPDATE"
           " SET ended_at = coalesce(card.ended_at, excluded.ended_at)",
           "si", id, at);
    if (is_hub(store) && !store->is_rebuilding) {
        db_run(store->db,
               "UPDATE envelope SET erase_at = ?2 WHERE box IS NOT NULL"
               " AND op = (SELECT op FROM card WHERE id = ?1)",
               "si", id, at);
    }
    feed_mark(store, "card", id);
}

static void card_effect(struct application *a)
{
    char id[ID_SIZE];
    if (!take_id(a, id)) {
        return;
    }
    db_run(a->store->db,
           "INSERT INTO card(id, op, made_at, former)"
           " VALUES(?1, ?2, ?3, nullif(nullif(?4, ''), ?1)) ON CONFLICT(id) DO UPDATE"
           " SET op = excluded.op, made_at = excluded.made_at, former = excluded.former",
           "siis", id, a->n, a->judged_at, a->verdict.next);
    if (a->verdict.next[0] != '\0') {
        end_card(a->store, a->verdict.next, a->judged_at);
    }
    bool is_ended = db_int(a->store->db, 0,
                           "SELECT 1 FROM card WHERE id = ?1 AND ended_at IS NOT NULL", "s", id);
    /* The phone number is kept as long as the card is in force. */
    a->over_at = a->judged_at + (is_ended ? 0 : CARD_DAYS * (int64_t)DAY_S);
    feed_mark(a->store, "card", id);
}

static void end_judge(struct application *a)
{
    char id[ID_SIZE];
    bool is_valid = take_id(a, id);
    verdict_set(a, is_valid ? VERDICT_ACCEPTED : VERDICT_REFUSED,
                is_valid ? REASON_NONE : REASON_BAD_BODY);
}

static void end_effect(struct application *a)
{
    char id[ID_SIZE];
    if (take_id(a, id)) {
        end_card(a->store, id, a->judged_at);
    }
}

/* Terminal: the hub has answered. One that it refused never was. */
static void follow_verdict(struct store *store, int64_t op, const struct verdict *verdict)
{
    if (verdict->code == VERDICT_PROVISIONAL) {
        return;
    }
    if (verdict->code != VERDICT_ACCEPTED) {
        db_run(store->db, "DELETE FROM card WHERE op = ?1", "i", op);
        return;
    }
    if (verdict->next[0] != '\0') {
        end_card(store, verdict->next, verdict->judged_at);
    }
    db_run(store->db, "UPDATE card SET op = NULL, made_at = ?2 WHERE op = ?1", "ii", op,
           verdict->judged_at);
}

/* ---- reading ---- */

enum card_standing card_find(struct store *store, const char *id, instant now)
{
    struct query *query = db_query(
        store->db, "SELECT made_at, coalesce(ended_at, 0) FROM card WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return CARD_UNKNOWN;
    }
    enum card_standing standing = card_stands(query_int(query, 0), query_int(query, 1), now);
    query_end(query);
    return standing;
}

_Static_assert((int)ID_LEN == (int)HASH_SIZE, "a card's id stands for a contact key");

bool card_is_key(const unsigned char contact[HASH_SIZE])
{
    char id[ID_SIZE] = "";
    memcpy(id, contact, ID_LEN);
    return strspn(id, "0123456789abcdef") == ID_LEN;
}

static void add_key(struct holder *holder, const void *key)
{
    bool is_new = holder->n < HOLDER_KEYS_MAX;
    for (size_t i = 0; i < holder->n; i++) {
        is_new = is_new && memcmp(holder->keys[i], key, HASH_SIZE) != 0;
    }
    if (is_new) {
        memcpy(holder->keys[holder->n++], key, HASH_SIZE);
    }
}

/* Ends the query; id, which it may be bound to, stays as it is if there is no row. */
static bool read_id(struct query *query, char id[ID_SIZE])
{
    char found[ID_SIZE] = "";
    if (query_next(query)) {
        (void)str_copy(found, sizeof found, query_text(query, 0));
        query_end(query);
    }
    return strlen(found) == ID_LEN && str_copy(id, ID_SIZE, found);
}

void card_find_holder(struct store *store, const unsigned char contact[HASH_SIZE],
                      struct holder *out)
{
    struct db *db = store->db;
    char id[ID_SIZE] = "";
    out->n = 0;
    add_key(out, contact);
    if (card_is_key(contact)) {
        memcpy(id, contact, ID_LEN);
    } else if (!read_id(db_query(db,
                                 "SELECT c.id FROM envelope e JOIN card c ON c.op = e.op"
                                 " WHERE e.contact = ?1 AND c.ended_at IS NULL ORDER BY e.op",
                                 "b", contact, (size_t)HASH_SIZE),
                        id)) {
        return;
    }
    bool has_more = true;
    for (int i = 0; i < HOLDER_KEYS_MAX && has_more; i++) {
        has_more =
            read_id(db_query(db, "SELECT id FROM card WHERE former = ?1 ORDER BY id", "s", id), id);
    }
    struct query *query = db_query(db,
                                   "SELECT e.contact FROM card c JOIN envelope e ON e.op = c.op"
                                   " WHERE c.id = ?1 AND length(e.contact) = 32",
                                   "s", id);
    if (query_next(query)) {
        size_t len = 0;
        add_key(out, query_blob(query, 0, &len));
        query_end(query);
    }
    has_more = true;
    for (int i = 0; i < HOLDER_KEYS_MAX && has_more; i++) {
        add_key(out, id);
        has_more = read_id(db_query(db, "SELECT former FROM card WHERE id = ?1", "s", id), id);
    }
}

/* ---- replication ---- */

static void put_row(struct store *store, const char *id)
{
    struct query *query = db_query(
        store->db, "SELECT made_at, coalesce(ended_at, 0) FROM card WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return;
    }
    struct buf body = {0};
    buf_printf(&body, "{\"made_at\":%lld", (long long)query_int(query, 0));
    if (query_int(query, 1) != 0) {
        put_int(&body, "ended_at", query_int(query, 1));
    }
    buf_putc(&body, '}');
    query_end(query);
    feed_put(store, "card", id, "*", body.data);
    buf_fini(&body);
}

/* One that is over here stays so, whatever a hub says that was set back. */
static void merge_row(struct store *store, const char *id, const char *text,
                      const struct json_t *body)
{
    (void)text;
    if (body != NULL) {
        db_run(store->db,
               "INSERT INTO card(id, made_at, ended_at) VALUES(?1, ?2, nullif(?3, 0))"
               " ON CONFLICT(id) DO UPDATE SET made_at = excluded.made_at,"
               " ended_at = coalesce(excluded.ended_at, card.ended_at)",
               "sii", id, row_int(body, "made_at"), row_int(body, "ended_at"));
    }
}

/* With an op it was made here, and no hub has heard of it. An ended card stays, because the hub
 * may hear of the card again before it hears of the end. */
static void drop_rows(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM card WHERE op IS NULL AND ended_at IS NULL"
           " AND id NOT IN (SELECT key FROM stage WHERE tbl = 'card')",
           "");
}

/* The op that replaced a card can be lost with the hub's data and its own kiosk's together. The
 * old card may be in a finder's hands, so every kiosk that knows of the end tells the hub. */
static enum status report_lost_ends(struct store *store)
{
    struct apply_context context = {.arrived_at = store->env->wall(store->env->ctx)};
    struct verdict verdict;
    char id[ID_SIZE] = "", body[ID_SIZE + 16];
    enum status status = OK;
    if (!store_hub_takes(store, op_kind_word(OP_CARD_END))) {
        return OK;
    }
    while (
        status == OK &&
        read_id(db_query(store->db,
                         "SELECT c.id FROM card c"
                         " LEFT JOIN stage s ON s.tbl = 'card' AND s.key = c.id AND s.deleted = 0"
                         " WHERE c.id > ?1 AND c.op IS NULL AND c.ended_at IS NOT NULL"
                         " AND s.body ->> 'ended_at' IS NULL ORDER BY c.id LIMIT 1",
                         "s", id),
                id)) {
        (void)snprintf(body, sizeof body, "{\"card\":\"%s\"}", id);
        status = store_submit(store, OP_CARD_END, body, NULL, &context, NULL, &verdict);
    }
    return status;
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_CARD, BY_KIOSK, "card", card_judge, card_effect},
    {OP_CARD_END, BY_KIOSK, "card", end_judge, end_effect},
    {0},
};
/* Never over: who finds an old card is to be told that it counts no more. */
static const struct replica_row rows[] = {
    {"card", PHASE_LAST, put_row, merge_row, drop_rows, NULL, NULL},
    {0},
};
static const struct derived_row derived[] = {{"card", "id, op, made_at, ended_at, former"}, {0}};
const struct mechanism mechanism_card = {.ops = ops,
                                         .rows = rows,
                                         .derived = derived,
                                         .follow = follow_verdict,
                                         .after_snapshot = report_lost_ends};
