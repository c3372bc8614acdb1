/* 驿站卡: cards, by the op that made them. */
#include "features/riders/card.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/store/envelopes/stored_envelope.h"
#include "core/store/internal.h"

enum { ID_LEN = 32, ID_SIZE = ID_LEN + 1 };

/* Keys of the hub's table `meta`, which a card's id follows. */
#define META_REPLACES "'card_replaces:'" /* The value joins the ids of the old cards. */
#define META_SUCCESSOR "'card_successor:'"
#define META_STOP "'card_stop:'"              /* the row of the op by which staff stopped it */
#define META_REPLACES_ALL "'card_confirmed:'" /* by release 8f451ba1 */

static bool take_id(const struct application *a, char id[ID_SIZE])
{
    return take_text(a->body.json, "card", id, ID_SIZE) && strlen(id) == ID_LEN &&
           strspn(id, "0123456789abcdef") == ID_LEN;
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

/* The cards `c` that are linked to the card ?1 by their phone number, and that card itself. */
#define LINKED_CARDS                                                                               \
    "WITH RECURSIVE linked(id, former, kin) AS (SELECT id, former, kin FROM card WHERE id = ?1"    \
    " UNION SELECT c.id, c.former, c.kin FROM linked l JOIN card c"                                \
    "  ON c.id = l.former OR c.id = l.kin OR c.former = l.id OR c.kin = l.id)"                     \
    " SELECT c.id FROM linked l CROSS JOIN card c ON c.id = l.id"                                  \
    " LEFT JOIN envelope e ON e.op = c.op"
#define NEWEST_FIRST " ORDER BY c.ended_at IS NOT NULL, c.made_at DESC, c.op DESC"

static int64_t take_parts(const struct application *a)
{
    int64_t parts = row_int(a->body.json, "parts");
    return (parts & CARD_PHONE) != 0 ? parts & CARD_PARTS_ALL : 0;
}

/* ---- the op ---- */

/* Earlier releases printed plain cards, which have no details and say that a new card stops them.
 * Whichever of two plain cards was made first is in force no more. Of one terminal's that is the
 * one it told of first, whatever its clock said: it has ended that one already. */
static void judge_former(struct application *a, const char *id)
{
    struct query *query =
        db_query(a->store->db,
                 "SELECT c.id, c.made_at, o.kiosk FROM card c JOIN envelope e ON e.op = c.op"
                 " JOIN op o ON o.n = c.op"
                 " WHERE e.contact = ?1 AND c.ended_at IS NULL AND c.parts = 0"
                 " ORDER BY c.made_at DESC, c.id LIMIT 1",
                 "b", a->envelope->contact, sizeof a->envelope->contact);
    if (query_next(query)) {
        bool is_later =
            a->judged_at >= query_int(query, 1) || str_equal(query_text(query, 2), a->op->kiosk);
        const char *own = take_parts(a) == 0 ? id : "";
        str_copy(a->verdict.next, sizeof a->verdict.next, is_later ? query_text(query, 0) : own);
        query_end(query);
    } else if (take_parts(a) == 0 &&
               db_int(a->store->db, 0,
                      "SELECT 1 FROM card c JOIN envelope e ON e.op = c.op JOIN op o ON o.n = c.op"
                      " WHERE e.contact = ?1 AND c.made_at > ?2 AND o.kiosk <> ?3 LIMIT 1",
                      "bis", a->envelope->contact, sizeof a->envelope->contact, a->judged_at,
                      a->op->kiosk) != 0) {
        str_copy(a->verdict.next, sizeof a->verdict.next, id); /* Its kiosk was offline. */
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
    (void)card_find_newest(a->store, a->envelope->contact, a->verdict.kin);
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
           "INSERT INTO card(id, op, made_at, former, kin, parts)"
           " VALUES(?1, ?2, ?3, nullif(nullif(?4, ''), ?1), nullif(?5, ''), ?6)"
           " ON CONFLICT(id) DO UPDATE SET op = excluded.op, made_at = excluded.made_at,"
           " former = excluded.former, kin = excluded.kin, parts = excluded.parts",
           "siissi", id, a->n, a->judged_at, a->verdict.next, a->verdict.kin, take_parts(a));
    if (a->verdict.next[0] != '\0') {
        end_card(a->store, a->verdict.next, a->judged_at);
    }
    bool is_ended = db_int(a->store->db, 0,
                           "SELECT 1 FROM card WHERE id = ?1 AND ended_at IS NOT NULL", "s", id);
    /* The phone number is kept as long as the card is in force. */
    a->over_at = a->judged_at + (is_ended ? 0 : CARD_DAYS * (int64_t)DAY_S);
    feed_mark(a->store, "card", id);
    if (a->envelope != NULL && a->envelope->has_contact) {
        card_mark_holder(a->store, a->envelope->contact);
    }
}

bool card_has_other_phone(struct application *a)
{
    unsigned char own[HASH_SIZE];
    int64_t op = card_find_op(a->store, row_text(a->body.json, "card"));
    return is_hub(a->store) && a->envelope != NULL && a->envelope->has_contact &&
           (!card_read_contact(a->store, op, own) ||
            memcmp(own, a->envelope->contact, sizeof own) != 0);
}

/* A visitor's wish comes with a phone number, which only the hub can check. */
static void end_judge(struct application *a)
{
    char id[ID_SIZE];
    if (!take_id(a, id)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (a->envelope == NULL) {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    } else {
        verdict_set_by_hub(a, card_has_other_phone(a) ? REASON_NO_CARD : REASON_NONE);
    }
}

/* No later card can be linked to one whose phone number is erased. The hand-outs are therefore
 * counted for the number itself from now on, so that a new card renews no quota. */
static void move_shares(struct store *store, const char *id)
{
    struct holder holder = {.n = 0};
    if (is_hub(store) && !store->is_rebuilding) {
        card_find_holder(store, (const unsigned char *)id, &holder);
    }
    for (size_t i = 0; i < holder.n; i++) {
        char other[ID_SIZE] = "";
        memcpy(other, holder.keys[i], ID_LEN);
        if (i > 0 &&
            (!card_is_key(holder.keys[i]) || card_find(store, other, 0) == CARD_IN_FORCE)) {
            continue;
        }
        for (int64_t op = 0;
             (op = db_int(store->db, 0,
                          "SELECT min(e.op) FROM envelope e JOIN hand_out h ON h.op = e.op"
                          " WHERE e.contact = ?1 AND e.op > ?2",
                          "bi", holder.keys[i], (size_t)HASH_SIZE, op)) != 0;) {
            db_run(store->db,
                   "UPDATE envelope SET contact ="
                   " coalesce((SELECT e.contact FROM envelope e WHERE e.op = ?2), contact)"
                   " WHERE op = ?1",
                   "ii", op, card_find_op(store, id));
            stored_envelope_rehash(store, op);
        }
    }
}

void card_end_one(struct application *a, const char *id)
{
    move_shares(a->store, id);
    end_card(a->store, id, a->judged_at);
    if (a->kind == OP_CARD_STOP) {
        db_run(a->store->db,
               "INSERT INTO meta(key, value) VALUES(" META_STOP " || ?1, CAST(?2 AS TEXT))"
               " ON CONFLICT DO NOTHING",
               "si", id, a->n);
    }
}

void card_replace(struct application *a, const char *old, const char *id)
{
    end_card(a->store, old, a->judged_at);
    if (!card_has_successor(a->store, old)) {
        db_run(a->store->db,
               "INSERT INTO meta(key, value) VALUES(" META_SUCCESSOR " || ?1, ?2), (" META_REPLACES
               " || ?2, ?1)"
               " ON CONFLICT(key) DO UPDATE SET value = meta.value || excluded.value",
               "ss", old, id);
        card_mark_holder(a->store, id);
    }
}

void card_replace_plain(struct application *a, const char *id)
{
    char old[ID_SIZE] = "";
    while (read_id(db_query(a->store->db,
                            LINKED_CARDS " WHERE c.ended_at IS NOT NULL AND c.parts = 0"
                                         " AND c.id > ?2 ORDER BY c.id LIMIT 1",
                            "ss", id, old),
                   old)) {
        card_replace(a, old, id);
    }
}

void card_end_all(struct application *a, const char *id, const char *kept)
{
    char other[ID_SIZE];
    if (kept[0] != '\0') {
        db_run(a->store->db,
               "INSERT INTO meta(key, value) VALUES(" META_REPLACES_ALL " || ?1, '1')"
               " ON CONFLICT DO NOTHING",
               "s", kept);
    }
    while (read_id(db_query(a->store->db,
                            LINKED_CARDS " WHERE c.ended_at IS NULL AND c.id <> ?2 LIMIT 1", "ss",
                            id, kept),
                   other)) {
        if (kept[0] == '\0') {
            move_shares(a->store, other);
        }
        end_card(a->store, other, a->judged_at);
    }
}

static void end_effect(struct application *a)
{
    char id[ID_SIZE];
    if (take_id(a, id) && a->verdict.code == VERDICT_ACCEPTED) {
        card_end_one(a, id);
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

int card_find_parts(struct store *store, const char *id)
{
    return (int)db_int(store->db, 0, "SELECT parts FROM card WHERE id = ?1", "s", id);
}

int64_t card_find_op(struct store *store, const char *id)
{
    return db_int(store->db, 0, "SELECT coalesce(op, 0) FROM card WHERE id = ?1", "s", id);
}

bool card_find_newest(struct store *store, const unsigned char contact[HASH_SIZE],
                      char id[VERDICT_CARD_SIZE])
{
    return read_id(db_query(store->db,
                            "SELECT c.id FROM envelope e JOIN card c ON c.op = e.op"
                            " WHERE e.contact = ?1" NEWEST_FIRST " LIMIT 1",
                            "b", contact, (size_t)HASH_SIZE),
                   id);
}

bool card_read_contact(struct store *store, int64_t op, unsigned char out[HASH_SIZE])
{
    size_t len = 0;
    struct query *query =
        db_query(store->db, "SELECT contact FROM envelope WHERE op = ?1", "i", op);
    const void *key = query_next(query) ? query_blob(query, 0, &len) : NULL;
    bool has_key = key != NULL && len == HASH_SIZE;
    if (has_key) {
        memcpy(out, key, HASH_SIZE);
    }
    query_end(query);
    return has_key;
}

bool card_has_key(const struct holder *holder, const void *key)
{
    for (size_t i = 0; i < holder->n; i++) {
        if (memcmp(holder->keys[i], key, HASH_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

void card_add_key(struct holder *holder, const void *key)
{
    if (holder->n < HOLDER_KEYS_MAX && !card_has_key(holder, key)) {
        memcpy(holder->keys[holder->n++], key, HASH_SIZE);
    }
}

/* The first column has one or more ids. */
static void add_cards(struct holder *holder, struct query *query)
{
    while (query_next(query)) {
        for (const char *ids = query_text(query, 0); strlen(ids) >= ID_LEN; ids += ID_LEN) {
            card_add_key(holder, ids);
        }
    }
}

static void add_replaced(struct store *store, const char *id, struct holder *out)
{
    add_cards(out, db_query(store->db, "SELECT value FROM meta WHERE key = " META_REPLACES " || ?1",
                            "s", id));
}

void card_find_replaced(struct store *store, const void *id, struct holder *out)
{
    char one[ID_SIZE] = "";
    out->n = 0;
    card_add_key(out, id);
    for (size_t i = 0; i < out->n && card_is_key(out->keys[i]); i++) {
        memcpy(one, out->keys[i], ID_LEN);
        add_replaced(store, one, out);
        if (db_int(store->db, 0, "SELECT 1 FROM meta WHERE key = " META_REPLACES_ALL " || ?1", "s",
                   one)) {
            add_cards(
                out,
                db_query(store->db,
                         LINKED_CARDS
                         " WHERE c.ended_at IS NOT NULL"
                         " AND c.made_at <= (SELECT made_at FROM card WHERE id = ?1)" NEWEST_FIRST,
                         "s", one));
        }
    }
}

bool card_has_successor(struct store *store, const char *id)
{
    return db_int(store->db, 0, "SELECT 1 FROM meta WHERE key = " META_SUCCESSOR " || ?1", "s",
                  id) != 0;
}

int64_t card_find_links_op(struct store *store, const char *id)
{
    char last[ID_SIZE] = "";
    bool goes_on = str_copy(last, sizeof last, id);
    for (int i = 0; goes_on && i < HOLDER_KEYS_MAX; i++) {
        goes_on = read_id(db_query(store->db,
                                   "SELECT value FROM meta WHERE key = " META_SUCCESSOR " || ?1",
                                   "s", last),
                          last);
    }
    return db_int(store->db, card_find_op(store, last),
                  "SELECT CAST(value AS INTEGER) FROM meta WHERE key = " META_STOP " || ?1", "s",
                  last);
}

/* An ended card has lost its phone number. Its successor, the op that stopped it or a linked card
 * may still have it. */
static bool find_phone(struct store *store, const unsigned char key[HASH_SIZE],
                       unsigned char out[HASH_SIZE])
{
    char id[ID_SIZE] = "";
    memcpy(id, key, ID_LEN);
    memcpy(out, key, HASH_SIZE);
    return !card_is_key(key) || card_read_contact(store, card_find_links_op(store, id), out) ||
           (read_id(db_query(store->db,
                             LINKED_CARDS
                             " WHERE e.contact IS NOT NULL ORDER BY c.id <> ?1, c.op LIMIT 1",
                             "s", id),
                    id) &&
            card_read_contact(store, card_find_op(store, id), out));
}

/* A linked card that has another phone number was corrected, and is left out. */
void card_find_holder(struct store *store, const unsigned char contact[HASH_SIZE],
                      struct holder *out)
{
    unsigned char phone[HASH_SIZE];
    char id[ID_SIZE] = "";
    out->n = 0;
    card_add_key(out, contact);
    if (find_phone(store, contact, phone)) {
        card_add_key(out, phone);
        add_cards(out, db_query(store->db,
                                "SELECT c.id FROM envelope e JOIN card c ON c.op = e.op"
                                " WHERE e.contact = ?1" NEWEST_FIRST,
                                "b", phone, sizeof phone));
        add_cards(out, db_query(store->db,
                                "SELECT coalesce(o.body ->> 'card', '')"
                                " FROM envelope e JOIN op o ON o.n = e.op WHERE e.contact = ?1"
                                " AND o.kind = 'card_stop' AND o.code = 'accepted'"
                                " ORDER BY o.n DESC",
                                "b", phone, sizeof phone));
    }
    for (size_t i = 0, found = out->n; i < out->n; i++) {
        if (!card_is_key(out->keys[i])) {
            continue;
        }
        memcpy(id, out->keys[i], ID_LEN);
        if (is_hub(store)) {
            add_replaced(store, id, out);
            add_cards(out, db_query(store->db, LINKED_CARDS " WHERE e.contact IS NULL" NEWEST_FIRST,
                                    "s", id));
        } else if (i < found) { /* At a kiosk, `kin` has the hub's whole list. */
            add_cards(out, db_query(store->db, "SELECT coalesce(kin, '') FROM card WHERE id = ?1",
                                    "s", id));
        }
    }
}

/* Appends the ids of the holder's cards, except for the key itself. */
static void put_kin(struct store *store, const void *key, struct buf *out)
{
    struct holder holder;
    card_find_holder(store, key, &holder);
    for (size_t i = 1; i < holder.n; i++) {
        if (card_is_key(holder.keys[i])) {
            buf_append(out, holder.keys[i], ID_LEN);
        }
    }
}

void card_mark_holder(struct store *store, const void *key)
{
    struct buf ids = {0};
    char id[ID_SIZE] = "";
    if (store->role == STORE_HUB && !store->is_rebuilding) {
        put_kin(store, key, &ids);
    }
    if (ids.len > 0 && card_is_key(key)) {
        buf_append(&ids, key, ID_LEN);
    }
    for (size_t at = 0; at < ids.len; at += ID_LEN) {
        memcpy(id, ids.data + at, ID_LEN);
        if (card_find(store, id, 0) == CARD_IN_FORCE) {
            feed_mark(store, "card", id);
        }
    }
    buf_fini(&ids);
}

/* ---- replication ---- */

static void put_row(struct store *store, const char *id)
{
    struct query *query = db_query(
        store->db, "SELECT made_at, coalesce(ended_at, 0) FROM card WHERE id = ?1", "s", id);
    if (!query_next(query)) {
        return;
    }
    struct buf body = {0}, kin = {0};
    buf_printf(&body, "{\"made_at\":%lld", (long long)query_int(query, 0));
    if (query_int(query, 1) != 0) {
        put_int(&body, "ended_at", query_int(query, 1));
    } else {
        put_kin(store, id, &kin);
    }
    if (kin.len > 0) {
        put_text(&body, "kin", kin.data);
    }
    int parts = card_find_parts(store, id);
    if (parts != 0) {
        put_int(&body, "parts", parts);
    }
    buf_putc(&body, '}');
    query_end(query);
    feed_put(store, "card", id, "*", body.data);
    buf_fini(&body);
    buf_fini(&kin);
}

/* One that is over here stays so, whatever a hub says that was set back. */
static void merge_row(struct store *store, const char *id, const char *text,
                      const struct json_t *body)
{
    (void)text;
    if (body != NULL) {
        db_run(store->db,
               "INSERT INTO card(id, made_at, ended_at, parts, kin)"
               " VALUES(?1, ?2, nullif(?3, 0), ?4, nullif(?5, ''))"
               " ON CONFLICT(id) DO UPDATE SET made_at = excluded.made_at, parts = excluded.parts,"
               " ended_at = coalesce(excluded.ended_at, card.ended_at), kin = excluded.kin",
               "siiis", id, row_int(body, "made_at"), row_int(body, "ended_at"),
               row_int(body, "parts") & CARD_PARTS_ALL, row_text(body, "kin"));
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
static const struct derived_row derived[] = {
    {"card", "id, op, made_at, ended_at, former, kin, parts"}, {0}};
const struct mechanism mechanism_card = {.ops = ops,
                                         .rows = rows,
                                         .derived = derived,
                                         .follow = follow_verdict,
                                         .after_snapshot = report_lost_ends};
