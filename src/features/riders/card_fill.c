#include "features/riders/card_fill.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/card.h"
#include "core/staff/envelope.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/envelopes/stored_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "features/riders/card_relink.h"

/* The `tbl` value of the rows in the table `stage` for envelopes that wait to be filled from a
 * card. The key is the op's row. The body is empty, or the row of the newest card that card_relink
 * has tried. */
#define WAITING "'by_card'"
/* The `tbl` value of the rows in the table `stage` for ops that add to a card but arrived before
 * it. The body is the card's id. */
#define EARLY "'card_add'"

/* ---- filling ---- */

/* Returns the personal details saved on the card, or NULL if it is not valid or has none. */
static json_t *open_details(struct store *store, const struct hub_keys *keys, const char *card)
{
    if (card_find(store, card, store->env->wall(store->env->ctx)) != CARD_IN_FORCE ||
        card_find_parts(store, card) == 0) {
        return nullptr;
    }
    return card_open_details(store, keys, card_find_op(store, card));
}

static json_t *find_door(const json_t *details, const char *part)
{
    return json_object_get(json_object_get(details, part), "door");
}

/* Copies the card's details that the op asks for into its personal data `person`. Jansson ignores a
 * NULL value, so a missing detail changes nothing. */
static void copy_details(const json_t *details, json_t *person)
{
    const json_t *fill = json_object_get(person, "fill");
    const char *name = row_text(fill, "name"), *door = row_text(fill, "door");
    json_object_set(person, "phone", json_object_get(details, "phone"));
    json_object_set(person, "notify", json_object_get(details, "notify"));
    if (str_equal(name, "name") || str_equal(name, "full_name")) {
        json_object_set(person, "name", json_object_get(details, name));
    }
    if (str_equal(name, "name")) {
        json_object_set(person, "address", json_object_get(details, "address"));
    }
    if (json_is_true(json_object_get(fill, "children"))) {
        json_object_set(person, "children", json_object_get(details, "children"));
    }
    if (door[0] != '\0') {
        json_object_set(json_object_get(person, "fields"), door, find_door(details, "fields"));
        json_object_set_new(json_object_get(person, "shown"), door,
                            json_pack("[sO]", row_text(fill, "question"),
                                      json_array_get(find_door(details, "shown"), 1)));
    }
}

static bool lacks_detail(const json_t *details, const json_t *fill)
{
    const char *name = row_text(fill, "name");
    return (name[0] != '\0' && json_object_get(details, name) == nullptr) ||
           (json_is_true(json_object_get(fill, "children")) &&
            json_object_get(details, "children") == nullptr) ||
           (row_text(fill, "door")[0] != '\0' && find_door(details, "fields") == nullptr);
}

static void seal(struct store *store, const json_t *person, struct card_filling *out)
{
    struct envelope sealed;
    SCOPED_SECRET_BUF plain = {};
    char *text = json_dumps(person, JSON_COMPACT);
    buf_puts(&plain, text);
    if (envelope_seal(store, store->env, nullptr, &plain, "", &out->box, &sealed) == OK) {
        sealed.erase_days = out->envelope.erase_days;
        out->envelope = sealed;
    }
    xfree_wiped(text, plain.len);
}

/* Fills the envelope in `out` with the details from the card that it names. An envelope that has to
 * wait keeps the card's id as its contact key. */
static void fill(struct store *store, const struct hub_keys *keys, struct card_filling *out)
{
    struct envelope *envelope = &out->envelope;
    char card[CARD_ID_SIZE] = "";
    json_auto_t *person = envelope->later_len == 0
                              ? envelope_open_box(keys, envelope->box, envelope->box_len)
                              : nullptr;
    if (person != nullptr) {
        (void)str_copy(card, sizeof card, row_text(person, "card"));
    } else if (envelope->has_contact && card_is_key(envelope->contact)) {
        memcpy(card, envelope->contact, HASH_SIZE);
    }
    json_auto_t *details = open_details(store, keys, card);
    (void)str_copy(out->estate, sizeof out->estate,
                   row_text(find_door(details, "fields"), "estate"));
    bool is_asked =
        json_object_get(person, "fill") != nullptr && card_is_key((const unsigned char *)card);
    if (is_asked && card_find(store, card, 0) == CARD_UNKNOWN) {
        envelope->has_contact = true;
        memcpy(envelope->contact, card, HASH_SIZE);
    } else if (is_asked) {
        copy_details(details, person);
        /* If the card lacks a detail, the "fill" request is kept, because after a restore another
         * kiosk may still bring that detail. */
        if (details == nullptr || !lacks_detail(details, json_object_get(person, "fill"))) {
            json_object_del(person, "fill");
        }
        seal(store, person, out);
        envelope->has_contact =
            details != nullptr &&
            card_read_contact(store, card_find_op(store, card), envelope->contact);
    }
}

const struct envelope *card_fill(struct store *store, const struct hub_keys *keys, const char *body,
                                 const struct envelope *sent, struct card_filling *out)
{
    *out = (struct card_filling){.box = nullptr};
    if (sent == nullptr || keys == nullptr || strstr(body, "\"by_card\"") == nullptr) {
        return sent;
    }
    out->envelope = *sent;
    fill(store, keys, out);
    return &out->envelope;
}

void card_recover_contact(struct store *store, const struct hub_keys *keys,
                          const struct contact_cost *cost, struct envelope *envelope)
{
    json_auto_t *details = envelope_open_box(keys, envelope->box, envelope->box_len);
    envelope->has_contact =
        row_text(details, "phone")[0] != '\0' &&
        envelope_contact(store, cost, row_text(details, "phone"), envelope->contact) == OK;
}

static const char *find_grid(struct store *store, const char *id, const char *station)
{
    const struct estate *estate = catalogue_find_estate(store_catalogue_locked(store), id);
    return estate != nullptr && catalogue_is_for(estate->station, station) ? estate->grid : "";
}

/* Sets the grid of a request whose address came from a card. The verdict stores the grid, because a
 * rebuild decrypts no envelope. */
static void set_grid(struct application *a)
{
    char station[KIOSK_ID_SIZE];
    if (a->kind != OP_FILE || a->body.grid[0] != '\0' ||
        row_int(a->body.json, "by_card") != CARD_USE_WITH_DOOR) {
        return;
    }
    if (a->context->estate != nullptr && a->verdict.next[0] == '\0' && station_of_op(a, station)) {
        (void)str_copy(a->verdict.next, sizeof a->verdict.next,
                       find_grid(a->store, a->context->estate, station));
    }
    (void)str_copy(a->body.grid, sizeof a->body.grid, a->verdict.next);
}

/* ---- envelopes that wait ---- */

static bool must_wait(const struct envelope *envelope)
{
    return envelope->later_len > 0 || (envelope->has_contact && card_is_key(envelope->contact));
}

static void note_waiting(struct application *a)
{
    if (a->envelope != nullptr && must_wait(a->envelope) && row_int(a->body.json, "by_card") != 0) {
        db_run(a->store->db,
               "INSERT INTO stage(tbl, key, deleted, body)"
               " VALUES(" WAITING ", CAST(?1 AS TEXT), 0, '') ON CONFLICT DO NOTHING",
               "i", a->n);
    }
    if (card_relink_is_needed(a)) {
        db_run(a->store->db,
               "INSERT INTO stage(tbl, key, deleted, body)"
               " VALUES(" WAITING ", CAST(?1 AS TEXT), 0, '0') ON CONFLICT DO NOTHING",
               "i", a->n);
    }
    if (a->kind == OP_CARD_ADD) {
        db_run(
            a->store->db,
            "INSERT INTO stage(tbl, key, deleted, body)"
            " SELECT " WAITING ", CAST(e.op AS TEXT), 0, '' FROM envelope own"
            " JOIN envelope e ON e.contact = own.contact WHERE own.op = ?1 AND e.hash IS NOT NULL"
            " ON CONFLICT DO NOTHING",
            "i", card_find_op(a->store, row_text(a->body.json, "card")));
    }
}

/* Sets the request's area (grid) from the estate on the card. An area that the form, staff or a
 * correction chose is not replaced, because a database rebuild would bring it back. */
void card_fill_set_grid(struct store *store, int64_t op, const char *estate)
{
    struct verdict verdict;
    char ticket[TICKET_SIZE];
    struct query *query = db_query(
        store->db,
        "SELECT o.data, r.ticket, k.station, r.grid FROM request r JOIN op o ON o.n = r.op"
        " JOIN kiosk k ON k.id = r.kiosk WHERE r.op = ?1"
        " AND coalesce(o.body ->> 'grid', '') = '' AND NOT EXISTS (SELECT 1 FROM typed_text x"
        "  JOIN op c ON c.n = x.op WHERE x.record = r.op AND c.body ->> 'grid' <> '')"
        " AND CAST(o.body ->> 'by_card' AS INTEGER) = ?2",
        "ii", op, (int64_t)CARD_USE_WITH_DOOR);
    bool is_found =
        query_next(query) && verdict_from_json(query_text(query, 0), &verdict) == OK &&
        str_equal(verdict.next, query_text(query, 3)) &&
        str_copy(ticket, sizeof ticket, query_text(query, 1)) &&
        str_copy(verdict.next, sizeof verdict.next, find_grid(store, estate, query_text(query, 2)));
    query_end(query);
    if (is_found) {
        SCOPED_BUF data = {};
        verdict_to_json(&verdict, &data);
        db_run(store->db, "UPDATE op SET data = ?2 WHERE n = ?1", "is", op, data.data);
        db_run(store->db, "UPDATE request SET grid = ?2 WHERE op = ?1", "is", op, verdict.next);
        feed_mark_ticket(store, ticket);
        counted_changes_mark_request(store, ticket);
    }
}

#define IS_ARRIVING                                                                                \
    "EXISTS (SELECT 1 FROM stage s WHERE s.tbl = 'envelope'"                                       \
    " AND s.key = o.kiosk || '/' || lower(hex(o.id)))"
#define KEPT_ENVELOPE                                                                              \
    " FROM envelope e JOIN op o ON o.n = e.op WHERE e.op = ?1 AND e.box IS NOT NULL"

/* Fills a stored envelope from its card. Returns false if the envelope has to wait longer. */
static bool fill_stored(struct store *store, const struct hub_keys *keys, int64_t op)
{
    struct card_filling filling = {.box = nullptr};
    struct envelope *envelope = &filling.envelope;
    struct op_id id = {{0}};
    size_t len = 0;
    struct query *query =
        db_query(store->db, "SELECT e.box, o.id, " IS_ARRIVING KEPT_ENVELOPE, "i", op);
    if (!query_next(query)) {
        return true;
    }
    bool is_whole = query_int(query, 2) == 0;
    memcpy(id.bytes, query_blob(query, 1, &len), sizeof id.bytes);
    envelope->box = query_blob(query, 0, &envelope->box_len);
    if (is_whole) {
        fill(store, keys, &filling);
    }
    query_end(query);
    if (filling.box != nullptr) {
        db_run(store->db, "UPDATE envelope SET key_id = ?2, box = ?3, contact = ?4 WHERE op = ?1",
               "isbb", op, envelope->key_id, envelope->box, envelope->box_len,
               envelope->has_contact ? envelope->contact : nullptr, (size_t)HASH_SIZE);
        stored_envelope_rehash(store, op);
        card_fill_set_grid(store, op, filling.estate);
        search_block_drop(store, &id);
    }
    free(filling.box);
    return is_whole && !must_wait(envelope);
}

/* Links a stored envelope to its card again (card_relink.h). Returns false if the envelope has to
 * wait longer. */
static bool relink_stored(struct store *store, const struct hub_keys *keys,
                          const struct contact_cost *cost, int64_t op, int64_t tried)
{
    enum { ERASED = -1, WHOLE };
    int64_t state = db_int(store->db, ERASED, "SELECT " IS_ARRIVING KEPT_ENVELOPE, "i", op),
            newest = tried;
    bool is_over =
        state == ERASED || (state == WHOLE && card_relink(store, keys, cost, op, &newest));
    if (!is_over && newest != tried) {
        db_run(store->db,
               "UPDATE stage SET body = CAST(?2 AS TEXT) WHERE tbl = " WAITING
               " AND key = CAST(?1 AS TEXT)",
               "ii", op, newest);
    }
    return is_over;
}

void card_fill_catch_up(struct store *store, const struct hub_keys *keys,
                        const struct contact_cost *cost)
{
    char key[24] = "";
    for (int64_t op = 0, tried = 0;;) {
        struct query *query = db_query(store->db,
                                       "SELECT key, body FROM stage WHERE tbl = " WAITING
                                       " AND key > ?1 ORDER BY key LIMIT 1",
                                       "s", key);
        bool has_next = query_next(query) && str_copy(key, sizeof key, query_text(query, 0));
        bool lacks_key = has_next && str_to_int(query_text(query, 1), 0, INT64_MAX, &tried);
        query_end(query);
        if (!has_next) {
            return;
        }
        if (!str_to_int(key, 1, INT64_MAX, &op) ||
            (lacks_key ? relink_stored(store, keys, cost, op, tried)
                       : fill_stored(store, keys, op))) {
            db_run(store->db, "DELETE FROM stage WHERE tbl = " WAITING " AND key = ?1", "s", key);
        }
    }
}

/* ---- adding a missing detail ---- */

static int64_t find_card(struct application *a)
{
    return card_find_op(a->store, row_text(a->body.json, "card"));
}

static void decide_addition(struct application *a)
{
    const char *card = row_text(a->body.json, "card");
    int64_t added = row_int(a->body.json, "parts");
    enum reason reason = REASON_NONE;
    if (a->envelope == nullptr || added < 0 || added > CARD_PARTS_ALL) {
        reason = REASON_BAD_BODY;
    } else if (card_find(a->store, card, a->judged_at) != CARD_IN_FORCE ||
               (added & ~card_lacks(card_find_parts(a->store, card))) != 0) {
        reason = REASON_NOT_ALLOWED_NOW;
    } else if (card_has_other_phone(a)) {
        reason = REASON_NO_CARD;
    }
    verdict_set_by_hub(a, reason);
}

static void store_parts(struct store *store, const char *card, int64_t added)
{
    int parts = card_find_parts(store, card);
    db_run(store->db, "UPDATE card SET parts = ?2 WHERE id = ?1", "si", card,
           parts | (added & card_lacks(parts)));
    feed_mark(store, "card", card);
}

static void add_parts(struct application *a)
{
    const char *card = row_text(a->body.json, "card");
    if (!is_hub(a->store)) {
        return;
    }
    a->over_at = a->judged_at + CARD_DAYS * (int64_t)DAY_S;
    if (find_card(a) != 0) {
        store_parts(a->store, card, row_int(a->body.json, "parts"));
    }
}

/* Remembers ops that add to a card but arrive before it, and applies them when the card comes.
 * After a restore, the kiosks send their ops again in any order. */
static void add_early_parts(struct application *a)
{
    const char *card = row_text(a->body.json, "card");
    struct db *db = a->store->db;
    if ((a->kind == OP_CARD_ADD || a->kind == OP_CARD_CONFIRM || a->kind == OP_CARD_LINK) &&
        is_hub(a->store) && find_card(a) == 0) {
        db_run(db,
               "INSERT INTO stage(tbl, key, deleted, body)"
               " VALUES(" EARLY ", CAST(?1 AS TEXT), 0, ?2) ON CONFLICT DO NOTHING",
               "is", a->n, card);
    }
    if (a->kind != OP_CARD) {
        return;
    }
    struct query *query = db_query(
        db, "SELECT CAST(key AS INTEGER) FROM stage WHERE tbl = " EARLY " AND body = ?1 ORDER BY 1",
        "s", card);
    while (query_next(query)) {
        int64_t op = query_int(query, 0);
        store_parts(a->store, card,
                    db_int(db, 0, "SELECT CAST(body ->> 'parts' AS INTEGER) FROM op WHERE n = ?1",
                           "i", op));
        db_run(db, "UPDATE typed_text SET record = ?2 WHERE op = ?1", "ii", op, a->n);
    }
    db_run(db, "DELETE FROM stage WHERE tbl = " EARLY " AND body = ?1", "s", card);
}

static const struct op_row ops[] = {
    {OP_CARD_ADD, BY_KIOSK, "card", decide_addition, add_parts},
    {0},
};
static const struct typed_row typed[] = {
    {.kind = OP_CARD_ADD, .members = "", .record = find_card},
    {.kind = OP_CARD_CONFIRM, .members = "", .record = find_card},
    {.kind = OP_CARD_LINK, .members = "", .record = find_card},
    {0},
};
const struct mechanism mechanism_card_fill = {.ops = ops,
                                              .typed = typed,
                                              .redirect = set_grid,
                                              .attend = add_early_parts,
                                              .heard = note_waiting};
