#include "features/riders/card_relink.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/envelope.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

static bool has_hash(struct store *store, const struct envelope *envelope, const void *expected)
{
    unsigned char hash[HASH_SIZE];
    envelope_hash(store->env, envelope, hash);
    return memcmp(hash, expected, sizeof hash) == 0;
}

bool card_relink_is_needed(const struct application *a)
{
    const struct envelope *envelope = a->envelope;
    return envelope != nullptr && !envelope->has_contact && a->context->recorded != nullptr &&
           (op_makes_ticket(a->kind) || a->kind == OP_JOIN) &&
           row_int(a->body.json, "by_card") == 0 &&
           (envelope->later_len > 0 || !has_hash(a->store, envelope, a->op->envelope_hash));
}

/* Finds the card of a ticket without a phone number, whose contact key was the card's id, by trying
 * each card after `*tried`. The op's hash covers that key, so only the right card fits. */
static bool try_cards(struct store *store, struct envelope *envelope, const void *hash,
                      int64_t *tried)
{
    bool fits = false;
    struct query *card =
        db_query(store->db, "SELECT id, op FROM card WHERE op > ?1 AND length(id) = ?2 ORDER BY op",
                 "ii", *tried, (int64_t)HASH_SIZE);
    envelope->has_contact = true;
    while (!fits && query_next(card)) {
        memcpy(envelope->contact, query_text(card, 0), HASH_SIZE);
        *tried = query_int(card, 1);
        fits = has_hash(store, envelope, hash);
    }
    query_end(card);
    return fits;
}

bool card_relink(struct store *store, const struct hub_keys *keys, const struct contact_cost *cost,
                 int64_t op, int64_t *tried)
{
    if (*tried != 0 && db_int(store->db, 0, "SELECT max(op) FROM card", "") <= *tried) {
        return false;
    }
    struct query *row = db_query(
        store->db,
        "SELECT e.key_id, e.box, e.erase_days, o.envelope_hash FROM envelope e"
        " JOIN op o ON o.n = e.op WHERE e.op = ?1 AND e.box IS NOT NULL AND e.contact IS NULL",
        "i", op);
    if (!query_next(row)) {
        return true;
    }
    size_t hash_len = 0;
    const void *hash = query_blob(row, 3, &hash_len);
    struct envelope envelope = {.erase_days = (int32_t)query_int(row, 2)};
    (void)str_copy(envelope.key_id, sizeof envelope.key_id, query_text(row, 0));
    envelope.box = query_blob(row, 1, &envelope.box_len);
    json_auto_t *person = envelope_open_box(keys, envelope.box, envelope.box_len);
    const char *phone = row_text(person, "phone");
    bool is_found = false, waits = false;
    if (phone[0] != '\0') {
        is_found = cost != nullptr && row_text(person, "card")[0] != '\0' &&
                   envelope_contact(store, cost, phone, envelope.contact) == OK;
    } else if (person != nullptr && hash_len == HASH_SIZE && !has_hash(store, &envelope, hash)) {
        is_found = try_cards(store, &envelope, hash, tried);
        waits = !is_found;
    }
    query_end(row);
    if (is_found) {
        db_run(store->db, "UPDATE envelope SET contact = ?2 WHERE op = ?1", "ib", op,
               envelope.contact, sizeof envelope.contact);
    }
    return !waits;
}
