#include "features/riders/card_errands.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/slip_code.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "features/riders/card.h"

json_t *card_open_details(struct store *store, const struct hub_keys *keys, int64_t op)
{
    json_t *details = envelope_open(store, keys, op, nullptr);
    if (details == nullptr) {
        return nullptr;
    }
    json_t *links = json_object();
    json_object_update(links, json_object_get(details, CARD_LINKS));
    if (row_text(details, "ticket")[0] != '\0') {
        json_object_set_new(links, row_text(details, "ticket"), json_true());
    }
    struct query *query = db_query(store->db,
                                   "SELECT x.op FROM typed_text x JOIN op o ON o.n = x.op"
                                   " WHERE x.record = ?1 AND o.code = 'accepted' ORDER BY x.op",
                                   "i", op);
    while (query_next(query)) {
        json_auto_t *added = envelope_open(store, keys, query_int(query, 0), nullptr);
        json_object_update(links, json_object_get(added, CARD_LINKS));
        json_object_update_missing(details, added);
    }
    json_object_set_new(details, CARD_LINKS, links);
    return details;
}

struct search {
    struct store *store;
    const struct hub_keys *keys;
    struct holder cards; /* the card and those that it replaced */
    struct buf ops;
};

static void add_errands(struct search *search, struct query *query, bool must_name_card)
{
    while (query_next(query)) {
        int64_t op = query_int(query, 0);
        json_auto_t *person =
            must_name_card ? envelope_open(search->store, search->keys, op, nullptr) : nullptr;
        const char *card = row_text(person, "card");
        if (!must_name_card || (strlen(card) == HASH_SIZE && card_has_key(&search->cards, card))) {
            buf_append(&search->ops, &op, sizeof op);
        }
    }
}

static void add_by_key(struct search *search, const unsigned char key[HASH_SIZE])
{
    add_errands(
        search,
        db_query(search->store->db,
                 "SELECT e.op FROM envelope e JOIN op o ON o.n = e.op WHERE e.contact = ?1"
                 " AND (o.kind = 'join' OR EXISTS (SELECT 1 FROM ticket t WHERE t.op = e.op))",
                 "b", key, (size_t)HASH_SIZE),
        !card_is_key(key));
}

static void add_by_link(struct search *search, const char *link)
{
    unsigned char key[HASH_SIZE];
    if (strlen(link) == 2 * sizeof key && hex_decode(link, key, sizeof key)) {
        add_by_key(search, key);
        return;
    }
    add_errands(search,
                db_query(search->store->db,
                         "SELECT op FROM envelope WHERE box IS NOT NULL AND op IN " SLIP_OPS_SQL,
                         "s", link),
                false);
}

static int compare_falling(const void *a, const void *b)
{
    int64_t first = *(const int64_t *)a, second = *(const int64_t *)b;
    return (first < second) - (first > second);
}

struct card_errands card_find_errands(struct store *store, const struct hub_keys *keys,
                                      const char *card, struct arena *arena)
{
    struct search search = {.store = store, .keys = keys};
    unsigned char phone[HASH_SIZE];
    int64_t op = card_find_links_op(store, card);
    card_find_replaced(store, card, &search.cards);
    for (size_t i = 0; i < search.cards.n; i++) {
        add_by_key(&search, search.cards.keys[i]);
    }
    if (card_read_contact(store, op, phone)) {
        add_by_key(&search, phone);
    }
    json_t *details = card_open_details(store, keys, op);
    json_t *links = json_object_get(details, CARD_LINKS);
    for (void *at = json_object_iter(links); at != nullptr; at = json_object_iter_next(links, at)) {
        const json_t *added_at = json_object_iter_value(at);
        const char *link = json_object_iter_key(at);
        if (!json_is_integer(added_at) ||
            !slip_is_void(store, link, json_integer_value(added_at))) {
            add_by_link(&search, link);
        }
    }
    json_decref(details);
    size_t found = search.ops.len / sizeof op, n = 0;
    int64_t *ops = arena_array(arena, found + 1, sizeof *ops);
    if (found > 0) {
        memcpy(ops, search.ops.data, search.ops.len);
        qsort(ops, found, sizeof *ops, compare_falling);
    }
    for (size_t i = 0; i < found; i++) {
        if (n == 0 || ops[n - 1] != ops[i]) {
            ops[n++] = ops[i];
        }
    }
    buf_fini(&search.ops);
    return (struct card_errands){ops, n};
}

void card_find_erased(struct store *store, const struct hub_keys *keys,
                      const unsigned char phone[HASH_SIZE], struct holder *out)
{
    struct query *errands = db_query(store->db,
                                     "SELECT e.op FROM envelope e JOIN op o ON o.n = e.op"
                                     " WHERE e.contact = ?1 AND o.body ->> 'by_card' IS NOT NULL"
                                     " ORDER BY e.op DESC",
                                     "b", phone, (size_t)HASH_SIZE);
    while (query_next(errands)) {
        json_auto_t *person = envelope_open(store, keys, query_int(errands, 0), nullptr);
        struct query *last =
            db_query(store->db,
                     "SELECT c.id FROM op o JOIN card c ON c.id = o.body ->> 'card'"
                     " LEFT JOIN envelope e ON e.op = o.n WHERE o.n = ?1 AND e.contact IS NULL",
                     "i", card_find_links_op(store, row_text(person, "card")));
        while (query_next(last)) {
            card_add_key(out, query_text(last, 0));
        }
    }
}

/* Returns whether the ticket in row `op` really belongs to the card. The next visitor's ticket may
 * name a card that was still in use at the kiosk, but has another phone number. */
static bool is_listed(struct store *store, const struct hub_keys *keys, const char *card,
                      int64_t op)
{
    SCOPED_ARENA arena = {};
    struct card_errands errands = card_find_errands(store, keys, card, &arena);
    return bsearch(&op, errands.ops, errands.n, sizeof op, compare_falling) != nullptr;
}

bool card_find_of_errand(struct store *store, const struct hub_keys *keys, int64_t op,
                         char card[CARD_ID_SIZE])
{
    json_t *person = envelope_open(store, keys, op, nullptr);
    (void)str_copy(card, CARD_ID_SIZE, row_text(person, "card"));
    json_decref(person);
    /* If a card was issued during the same visit as the ticket, it is the next card issued by that
     * kiosk. */
    struct query *query = db_query(store->db,
                                   "SELECT c.id, c.op, t.number, t.lead FROM ticket t"
                                   " JOIN op own ON own.n = t.op JOIN card c ON c.op > t.op"
                                   " JOIN op o ON o.n = c.op AND o.kiosk = own.kiosk"
                                   " WHERE t.op = ?1 ORDER BY c.op LIMIT 1",
                                   "i", op);
    while (query_next(query)) {
        json_auto_t *details = envelope_open(store, keys, query_int(query, 1), nullptr);
        const char *first = row_text(details, "ticket");
        const json_t *links = card[0] == '\0' ? json_object_get(details, CARD_LINKS) : nullptr;
        bool is_linked = json_object_get(links, query_text(query, 2)) != nullptr ||
                         json_object_get(links, query_text(query, 3)) != nullptr;
        if (is_linked || (first[0] != '\0' && (str_equal(first, query_text(query, 2)) ||
                                               str_equal(first, query_text(query, 3))))) {
            (void)str_copy(card, CARD_ID_SIZE, query_text(query, 0));
        }
    }
    return card[0] != '\0' && (card_find_op(store, card) == 0 || is_listed(store, keys, card, op));
}
