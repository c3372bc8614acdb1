#include "features/contacts/contact.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/charge.h"
#include "core/domain/request_sql.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/search_block.h"
#include "core/store/envelopes/stored_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/counted_changes.h"
#include "features/booking/answers.h"
#include "features/booking/collect.h"
#include "features/contacts/amendment.h"
#include "features/contacts/booking_marks.h"
#include "features/contacts/correcting.h"
#include "features/contacts/correcting_merge.h"
#include "features/contacts/correcting_op.h"
#include "features/contacts/rename.h"
#include "features/riders/card.h"
#include "features/riders/card_errands.h"
#include "features/riders/card_fill.h"

/* The key in the table meta for the op row of the first correction that has yet to be written into
 * its ticket, or 0. */
#define META_DUE "contacts_due_from"
/* The key in the table meta for the op row of the first correction that concerns a station card
 * which has not reached the hub yet, or 0. */
#define META_AWAITS_CARD "contacts_await_card_from"
/* On a kiosk, a key in the table meta with this prefix and a ticket number means that the hub has
 * the contact details of that walk-in visitor. */
#define META_ADDED "'contact_added:'"

/* A correction's own envelope is kept this long, because a hub that is restored from a backup needs
 * it again. */
constexpr int KEPT_FOR_RESTORE_S = 31 * DAY_S;

bool contact_needs_name(const struct contact_policy *policy, bool is_through_another)
{
    return policy->name == NAME_FULL ||
           (policy->name == NAME_SURNAME && (is_through_another || policy->phone == PHONE_NONE));
}

bool contact_is_taken(const struct series *series)
{
    return series->contact.phone != PHONE_NONE || series->contact.name != NAME_NONE;
}

bool contact_is_required(struct store *store, const char *session)
{
    struct session_plan plan;
    return catalogue_find_session(store_catalogue(store), session, &plan) &&
           (plan.series->contact.phone == PHONE_REQUIRED || plan.series->contact.name == NAME_FULL);
}

bool contact_is_missing(struct store *store, const char *ticket)
{
    char session[CONTENT_ID_SIZE];
    struct query *query = db_query(store->db,
                                   "SELECT b.session FROM booking b WHERE b.ticket = ?1"
                                   " AND b.state IN('checked_in', 'provisional')"
                                   " AND NOT EXISTS (SELECT 1 FROM envelope e WHERE e.op = b.op)",
                                   "s", ticket);
    bool is_bare = query_next(query) && str_copy(session, sizeof session, query_text(query, 0));
    query_end(query);
    return is_bare && contact_is_required(store, session) &&
           (is_hub(store) ||
            db_int(store->db, 0,
                   "SELECT 1 FROM op WHERE n > (SELECT op FROM ticket WHERE number = ?1)"
                   " AND ticket = ?1 AND kind = 'contact' AND code <> 'refused'"
                   " UNION ALL SELECT 1 FROM meta WHERE key = " META_ADDED " || ?1 LIMIT 1",
                   "s", ticket) == 0);
}

bool contact_may_correct(struct store *store, const struct member *member, const char *ticket)
{
    struct right_matter matter;
    if (member_matter(store, member, ticket, &matter)) {
        return charge_allows(member->role,
                             matter.is_booking ? RIGHT_OPEN_BOOKING : RIGHT_OPEN_REQUEST, &matter);
    }
    return db_int(store->db, 0,
                  "SELECT 1 FROM loan WHERE ticket = ?1 AND (?2 = '' OR station = ?2)", "ss",
                  ticket, member->station) != 0 &&
           member_may(member->role, RIGHT_THINGS, &(struct right_matter){.is_of_station = true});
}

/* ---- the op ---- */

static bool has_right(struct application *a, const struct member *member)
{
    if (row_int(a->body.json, "amends") == 0) {
        return contact_may_correct(a->store, member, a->body.ticket);
    }
    bool is_personal =
        a->envelope != nullptr || json_object_get(a->body.json, "drops_personal") != nullptr;
    return amendment_find_right(a->store, member, a->body.ticket) >=
           (is_personal ? AMEND_ALL_ANSWERS : AMEND_OPEN_ANSWERS);
}

static enum reason find_objection(struct application *a)
{
    struct member member;
    if (a->context->member != nullptr && !(right_signer(a, &member) && has_right(a, &member))) {
        return REASON_NO_RIGHT;
    }
    if (a->envelope == nullptr) {
        return row_int(a->body.json, "amends") != 0 ? REASON_NONE : REASON_BAD_BODY;
    }
    /* Details can be corrected only if the ticket has an envelope, or is a booking that never had
     * one. Erased details stay erased, and an anonymous request stays anonymous. */
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM ticket t LEFT JOIN envelope e ON e.op = t.op"
                  " LEFT JOIN booking b ON b.op = t.op WHERE t.number = ?1"
                  " AND (e.box IS NOT NULL OR (e.op IS NULL AND b.op IS NOT NULL))",
                  "s", a->body.ticket) != 0
               ? REASON_NONE
               : REASON_NOT_ALLOWED_NOW;
}

static void decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

static void lower_mark(struct store *store, const char *key, int64_t correction)
{
    int64_t mark = store_meta_int(store, key, 0);
    if (mark == 0 || correction < mark) {
        store_meta_int_set(store, key, correction);
    }
}

static void retry_with_card(struct application *a)
{
    int64_t first = a->kind == OP_CARD ? store_meta_int(a->store, META_AWAITS_CARD, 0) : 0;
    if (first != 0) {
        lower_mark(a->store, META_DUE, first);
        store_meta_int_set(a->store, META_AWAITS_CARD, 0);
    }
}

static void apply(struct application *a)
{
    a->over_at = a->judged_at + KEPT_FOR_RESTORE_S;
    if (is_hub(a->store) && !a->store->is_rebuilding) {
        lower_mark(a->store, META_DUE, a->n);
    }
    if (is_hub(a->store) && row_int(a->body.json, "amends") != 0) {
        amendment_apply(a);
        /* The op's `grid` is the area of the community in which the corrected address lies. */
    } else if (is_hub(a->store) && a->body.grid[0] != '\0') {
        db_run(a->store->db, "UPDATE request SET grid = ?2 WHERE ticket = ?1", "ss", a->body.ticket,
               a->body.grid);
        feed_mark_ticket(a->store, a->body.ticket);
        counted_changes_mark_request(a->store, a->body.ticket);
    }
}

static void apply_names(struct application *a)
{
    apply(a);
    if (is_hub(a->store) && str_equal(row_text(a->body.json, "who"), RENAME_CHILDREN)) {
        collect_replace_children(a);
    }
}

static void apply_words(struct application *a)
{
    if (correcting_apply(a) && !a->store->is_rebuilding) {
        lower_mark(a->store, META_DUE, a->n);
    }
}

/* ---- writing corrections into the tickets ---- */

/* SQL about `op o`: it is an accepted correction, which the hub must write into the envelopes
 * (encrypted personal data) of its slip's tickets. */
#define IS_CORRECTION                                                                              \
    "o.code = 'accepted' AND (o.kind IN('contact', 'rename')"                                      \
    " OR (o.kind = 'add_words' AND (o.body ->> 'corrects') IS NOT NULL))"

/* Sets the contact key (the hash of a phone number) of a ticket's envelopes to that of the op in
 * row `keyed`. That includes the envelopes that name who collects a child, and those of earlier
 * corrections, which are looked up by the same key. */
static void replace_key(struct store *store, int64_t record, int64_t correction, int64_t keyed)
{
    db_run(store->db,
           "UPDATE envelope SET contact = (SELECT c.contact FROM envelope c WHERE c.op = ?3)"
           " WHERE op IN (SELECT op FROM ticket WHERE op = ?1 UNION SELECT e.op FROM envelope own"
           "  JOIN envelope e ON e.contact = own.contact JOIN op o ON o.n = e.op"
           "  JOIN ticket t ON t.number = o.ticket WHERE own.op = ?1"
           "  AND t.lead = (SELECT lead FROM ticket WHERE op = ?1)"
           "  AND o.kind IN('entrust', 'contact', 'rename', 'add_words')"
           "  AND o.judged_at <= (SELECT judged_at FROM op WHERE n = ?2))",
           "iii", record, correction, keyed);
}

/* Tells the kiosk that made the ticket that its contact details were corrected. A kiosk that took a
 * request keeps a copy for staff, which has the wrong phone number, and one that admitted a walk-in
 * must stop asking for the details. */
static void tell_kiosk(struct store *store, int64_t record)
{
    struct query *query =
        db_query(store->db,
                 "SELECT t.number, 'kiosk:' || o.kiosk FROM ticket t JOIN op o ON o.n = t.op"
                 " WHERE t.op = ?1 AND o.kiosk <> 'hub'",
                 "i", record);
    while (query_next(query)) {
        feed_put(store, "corrected", query_text(query, 0), query_text(query, 1), "{}");
    }
}

static void store_person(struct store *store, int64_t record, int64_t correction,
                         const json_t *person)
{
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    SCOPED_SECRET_BUF plain = {};
    char *text = json_dumps(person, JSON_COMPACT);
    buf_puts(&plain, text);
    if (envelope_seal(store, store->env, nullptr, &plain, "", &box, &envelope) == OK) {
        db_run(store->db,
               "INSERT INTO envelope(op, key_id, box, erase_days, erase_at)"
               " SELECT ?1, ?3, ?4, c.erase_days,"
               " (SELECT ends_at FROM booking WHERE op = ?1) + c.erase_days * 86400"
               " FROM envelope c WHERE c.op = ?2"
               " ON CONFLICT(op) DO UPDATE SET key_id = excluded.key_id, box = excluded.box",
               "iisb", record, correction, envelope.key_id, envelope.box, envelope.box_len);
    }
    xfree_wiped(text, plain.len);
}

/* Returns whether a correction made at `at` is the latest for the detail `name`, such as the
 * address, of a station card, and if so records its time in the card's `details`. Corrections of
 * several tickets can reach one card in any order. */
static bool note_if_latest(json_t *details, const char *name, instant at)
{
    if (json_object_get(details, CARD_CORRECTED) == nullptr) {
        json_object_set_new(details, CARD_CORRECTED, json_object());
    }
    json_t *times = json_object_get(details, CARD_CORRECTED);
    return at >= row_int(times, name) && json_object_set_new(times, name, json_integer(at)) == 0;
}

static void move_card(struct store *store, int64_t op, int64_t correction, json_t *links)
{
    unsigned char key[HASH_SIZE];
    char hex[2 * HASH_SIZE + 1];
    if (card_read_contact(store, op, key)) {
        hex_encode(key, sizeof key, hex);
        json_object_set_new(links, hex, json_true());
        card_mark_holder(store, key);
    }
    if (card_read_contact(store, correction, key)) {
        db_run(store->db, "UPDATE envelope SET contact = ?2 WHERE op = ?1", "ib", op, key,
               sizeof key);
        card_mark_holder(store, key);
    }
}

static json_t *find_answer(const json_t *changes, const char *part)
{
    return json_object_iter_value(json_object_iter(json_object_get(changes, part)));
}

/* Replaces the old address in a ticket's personal data by the corrected one. Returns whether the
 * ticket had the old address. */
static bool replace_door(json_t *person, const json_t *old, const json_t *changes)
{
    json_t *fields = json_object_get(person, "fields");
    for (void *at = json_object_iter(fields); at != nullptr;
         at = json_object_iter_next(fields, at)) {
        if (json_equal(json_object_iter_value(at), old)) {
            json_array_set(
                json_object_get(json_object_get(person, "shown"), json_object_iter_key(at)), 1,
                json_array_get(find_answer(changes, "shown"), 1));
            return json_object_iter_set(fields, at, find_answer(changes, "fields")) == 0;
        }
    }
    return false;
}

static bool is_open(struct store *store, int64_t op, instant at)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request r WHERE op = ?1 AND " REQUEST_IS_AWAITED
                  " UNION ALL SELECT 1 FROM booking WHERE op = ?1 AND ends_at > ?2"
                  " UNION ALL SELECT 1 FROM loan WHERE op = ?1 AND returned_at IS NULL LIMIT 1",
                  "ii", op, at) != 0;
}

/* Gives a corrected phone number or address to the other open tickets that were made with the same
 * station card and still have the old one. `old` holds the old values of whichever is being
 * corrected. */
static void amend_errands(struct store *store, const struct hub_keys *keys, const char *card,
                          int64_t correction, const json_t *changes, const json_t *old)
{
    SCOPED_ARENA arena = {};
    struct card_errands errands = card_find_errands(store, keys, card, &arena);
    instant at = db_int(store->db, 0, "SELECT judged_at FROM op WHERE n = ?1", "i", correction);
    const char *estate = row_text(find_answer(changes, "fields"), "estate");
    for (const int64_t *op = errands.ops; op < errands.ops + errands.n; op++) {
        json_auto_t *person =
            is_open(store, *op, at) ? envelope_open(store, keys, *op, nullptr) : nullptr;
        bool has_phone =
            json_equal(json_object_get(person, "phone"), json_object_get(old, "phone"));
        bool has_door = replace_door(person, json_object_get(old, "door"), changes);
        if (has_phone) {
            json_object_set(person, "phone", json_object_get(changes, "phone"));
            replace_key(store, *op, correction, correction);
        }
        if (has_door && estate[0] != '\0') {
            card_fill_set_grid(store, *op, estate);
        }
        if (has_phone || has_door) {
            store_person(store, *op, correction, person);
            stored_envelope_rehash(store, *op);
            tell_kiosk(store, *op);
            search_block_drop_texts(store, *op);
        }
    }
}

/* Replaces the address in `changes`, a ticket's correction that arrived late, by the station card's
 * present one. The card's later correction would have reached this ticket too, had the two arrived
 * in order. */
static void follow_later_door(const json_t *details, json_t *changes)
{
    json_t *fields = json_object_get(changes, "fields");
    json_object_iter_set(fields, json_object_iter(fields),
                         json_object_get(json_object_get(details, "fields"), "door"));
    json_array_set(find_answer(changes, "shown"), 1,
                   json_array_get(json_object_get(json_object_get(details, "shown"), "door"), 1));
}

/* Applies a ticket's correction to the station card with which the ticket was made. The ticket
 * stays on the card's list, whatever its phone number is now. The card's own details change only if
 * staff said so, and never through a ticket of a card that was lost. Values in `changes` that the
 * card has corrected again since are replaced by the card's. Returns the row of the op whose
 * envelope has the hash (contact key) of the resulting phone number. */
static int64_t amend_card(struct store *store, const struct hub_keys *keys, const char *card,
                          int64_t correction, json_t *changes)
{
    int64_t op = card_find_links_op(store, card), keyed = correction;
    json_auto_t *details = envelope_open(store, keys, op, nullptr);
    if (details == nullptr) {
        return keyed;
    }
    json_t *links = json_object(), *old = json_object();
    json_object_update(links, json_object_get(details, CARD_LINKS));
    struct query *row =
        db_query(store->db, "SELECT ticket, judged_at FROM op WHERE n = ?1", "i", correction);
    instant at = 0;
    while (query_next(row)) {
        json_object_set_new(links, query_text(row, 0), json_true());
        at = query_int(row, 1);
    }
    bool is_for_card =
        str_equal(row_text(changes, "card"), card) && op == card_find_op(store, card);
    bool has_phone = is_for_card && row_text(changes, "phone")[0] != '\0';
    bool has_door = is_for_card && find_answer(changes, "fields") != nullptr;
    if (has_phone && note_if_latest(details, "phone", at)) {
        json_object_set(old, "phone", json_object_get(details, "phone"));
        json_object_set(details, "phone", json_object_get(changes, "phone"));
        move_card(store, op, correction, links);
    } else if (has_phone) {
        json_object_set(changes, "phone", json_object_get(details, "phone"));
        keyed = op;
    }
    if (has_door && note_if_latest(details, "door", at)) {
        /* The station card's full details are read, because its address may have been added after
         * the card was issued. */
        json_auto_t *whole = card_open_details(store, keys, op);
        json_object_set(old, "door", json_object_get(json_object_get(whole, "fields"), "door"));
        json_object_set_new(details, "fields",
                            json_pack("{sO}", "door", find_answer(changes, "fields")));
        json_object_set_new(details, "shown",
                            json_pack("{sO}", "door", find_answer(changes, "shown")));
    } else if (has_door) {
        follow_later_door(details, changes);
    }
    json_object_set_new(details, CARD_LINKS, links);
    store_person(store, op, correction, details);
    stored_envelope_rehash(store, op);
    if (json_object_size(old) > 0) {
        amend_errands(store, keys, card, correction, changes, old);
    }
    json_decref(old);
    return keyed;
}

static bool is_still_arriving(struct store *store)
{
    return db_int(store->db, 0, "SELECT 1 FROM stage WHERE tbl = 'envelope'", "") != 0;
}

/* Writes the holder's correction of names into the ticket's envelope (encrypted personal data), and
 * never into the holder's station card. Returns false if an envelope that it needs is still
 * arriving from a kiosk. */
static bool amend_names(struct store *store, const struct hub_keys *keys, int64_t record,
                        int64_t correction, const json_t *body)
{
    json_auto_t *person = envelope_open(store, keys, record, nullptr);
    json_auto_t *given = envelope_open(store, keys, correction, nullptr);
    bool is_whole = json_is_object(person) && given != nullptr;
    if (is_whole) {
        rename_merge(store, keys, body, given, person);
        store_person(store, record, correction, person);
        if (str_equal(row_text(body, "who"), RENAME_PHONE)) {
            replace_key(store, record, correction, correction);
            tell_kiosk(store, record);
        }
        search_block_drop_texts(store, record);
        erasure_plan_to_empty_log(store);
    }
    return is_whole || !is_still_arriving(store);
}

/* Stores the hash (contact key) of the ticket's corrected phone number. The correction's op came
 * with the hash of the old phone number, as proof that it is from the holder. The ticket stays on
 * its station card's list, and the card keeps its own phone number. */
static void follow_new_phone(struct store *store, const struct hub_keys *keys,
                             const struct contact_cost *cost, int64_t record, int64_t correction,
                             const char *phone)
{
    unsigned char key[HASH_SIZE];
    char card[CARD_ID_SIZE];
    if (card_find_of_errand(store, keys, record, card)) {
        json_auto_t *nothing = json_object();
        (void)amend_card(store, keys, card, correction, nothing);
    }
    if (envelope_contact(store, cost, phone, key) == OK) {
        db_run(store->db, "UPDATE envelope SET contact = ?2 WHERE op = ?1", "ib", correction, key,
               sizeof key);
        replace_key(store, record, correction, correction);
    }
}

/* Writes the holder's correction into the ticket's envelope (encrypted personal data). A booking
 * may get its first envelope in this way, but an anonymous request stays anonymous. Returns false
 * if an envelope that it needs is still arriving from a kiosk. */
static bool amend_for_holder(struct store *store, const struct hub_keys *keys,
                             const struct contact_cost *cost, int64_t record, int64_t correction,
                             const json_t *body)
{
    bool is_bare = db_int(store->db, 0, "SELECT 1 FROM envelope WHERE op = ?1", "i", record) == 0;
    if (is_bare && row_int(body, "for_booking") == 0) {
        return true;
    }
    bool is_phone = str_equal(row_text(body, "corrects"), CORRECTING_PHONE);
    if (is_phone && cost == nullptr) {
        return false;
    }
    json_auto_t *person = is_bare ? json_object() : envelope_open(store, keys, record, nullptr);
    json_auto_t *given = envelope_open(store, keys, correction, nullptr);
    bool is_whole = json_is_object(person) && given != nullptr;
    if (is_whole && correcting_merge(store, correction, given, person)) {
        if (is_phone) {
            follow_new_phone(store, keys, cost, record, correction, row_text(given, "phone"));
        }
        store_person(store, record, correction, person);
        tell_kiosk(store, record);
        search_block_drop_texts(store, record);
    }
    return is_whole || !is_still_arriving(store);
}

/* Writes the answers to an event's questions, as staff have corrected them, into the booking's
 * envelope (encrypted personal data). Returns false if an envelope that it needs is still arriving
 * from a kiosk. */
static bool amend_event_answers(struct store *store, const struct hub_keys *keys, int64_t record,
                                int64_t correction, const json_t *body)
{
    json_auto_t *person = envelope_open(store, keys, record, nullptr);
    json_auto_t *changes = envelope_open(store, keys, correction, nullptr);
    if (!json_is_object(person) || changes == nullptr) {
        return !is_still_arriving(store);
    }
    booking_answers_upgrade(person);
    amendment_merge(person, changes, json_object_get(body, "drops_personal"));
    booking_marks_remove(person, body);
    store_person(store, record, correction, person);
    tell_kiosk(store, record);
    erasure_plan_to_empty_log(store);
    return true;
}

/* Writes staff's correction into the ticket's envelope (encrypted personal data). Returns false if
 * an envelope that it needs is still arriving from a kiosk. */
static bool amend(struct store *store, const struct hub_keys *keys, int64_t record,
                  int64_t correction, const json_t *body)
{
    static const char *const names[] = {"phone", "name", "children"};
    int64_t len = db_int(
        store->db, -1, "SELECT coalesce(length(box), -2) FROM envelope WHERE op = ?1", "i", record);
    json_auto_t *person = len == -1 ? json_object() : envelope_open(store, keys, record, nullptr);
    json_auto_t *changes = envelope_open(store, keys, correction, nullptr);
    char card[CARD_ID_SIZE] = "";
    /* A correction of a form's answers never changes the contact details, because the staff member
     * who entered a request may correct its answers but not whom to call. */
    for (size_t i = 0; row_int(body, "amends") != 0 && i < sizeof names / sizeof names[0]; i++) {
        json_object_del(changes, names[i]);
    }
    if (json_is_object(person) && changes != nullptr) {
        if (!card_find_of_errand(store, keys, record, card)) {
            (void)str_copy(card, sizeof card, row_text(changes, "card"));
        }
        int64_t keyed =
            card[0] != '\0' ? amend_card(store, keys, card, correction, changes) : correction;
        amendment_merge(person, changes, json_object_get(body, "drops_personal"));
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            if (row_text(changes, names[i])[0] != '\0') {
                json_object_set(person, names[i], json_object_get(changes, names[i]));
            }
        }
        store_person(store, record, correction, person);
        if (row_text(changes, "phone")[0] != '\0') {
            replace_key(store, record, correction, keyed);
        }
        if (len == -1 || row_text(changes, "phone")[0] != '\0' ||
            find_answer(changes, "fields") != nullptr || row_int(body, "amends") != 0) {
            tell_kiosk(store, record);
        }
        search_block_drop_texts(store, record);
        erasure_plan_to_empty_log(store);
    }
    bool is_arriving = person == nullptr && len >= 0 && is_still_arriving(store);
    if (card[0] != '\0' && card_find_op(store, card) == 0) {
        lower_mark(store, META_AWAITS_CARD, correction);
    }
    return !is_arriving;
}

/* Writes all corrections made from `since` on into the envelopes (encrypted personal data) of the
 * slip's tickets, in the order in which they were made. An offline kiosk may deliver a correction
 * late, so the newer ones are written again after it. */
static bool amend_slip(struct store *store, const struct hub_keys *keys,
                       const struct contact_cost *cost, const char *ticket, instant since)
{
    bool is_done = true;
    struct query *query = db_query(
        store->db,
        "SELECT t.op, o.n, o.body, o.kind FROM ticket t, typed_text x, op o WHERE t.op IN " SLIP_OPS_SQL
        " AND x.record IN " SLIP_OPS_SQL " AND o.n = x.op AND " IS_CORRECTION
        " AND o.judged_at >= ?2 ORDER BY o.judged_at, o.n, t.op",
        "si", ticket, since);
    while (query_next(query)) {
        json_auto_t *body = json_loads(query_text(query, 2), 0, nullptr);
        int64_t record = query_int(query, 0), correction = query_int(query, 1);
        switch (op_kind_parse(query_text(query, 3))) {
        case OP_RENAME:
            is_done = amend_names(store, keys, record, correction, body) && is_done;
            break;
        case OP_ADD_WORDS:
            is_done = amend_for_holder(store, keys, cost, record, correction, body) && is_done;
            break;
        default:
            is_done = (json_object_get(body, BOOKING_MARKS_SEEN) != nullptr
                           ? amend_event_answers(store, keys, record, correction, body)
                           : amend(store, keys, record, correction, body)) &&
                      is_done;
        }
    }
    return is_done;
}

void contact_catch_up(struct store *store, const struct hub_keys *keys,
                      const struct contact_cost *cost)
{
    int64_t due = store_meta_int(store, META_DUE, 0), still_due = 0;
    if (due == 0) {
        return;
    }
    struct query *query = db_query(store->db,
                                   "SELECT o.n, o.ticket, o.judged_at FROM op o"
                                   " WHERE o.n >= ?1 AND " IS_CORRECTION " ORDER BY o.n",
                                   "i", due);
    while (query_next(query)) {
        if (!amend_slip(store, keys, cost, query_text(query, 1), query_int(query, 2)) &&
            still_due == 0) {
            still_due = query_int(query, 0);
        }
    }
    store_meta_int_set(store, META_DUE, still_due);
}

static void note_correction(struct store *store, const char *ticket,
                            [[maybe_unused]] const char *text, [[maybe_unused]] const json_t *body)
{
    db_run(store->db, "DELETE FROM desk_copy WHERE op IN (SELECT op FROM ticket WHERE number = ?1)",
           "s", ticket);
    db_run(store->db,
           "INSERT INTO meta(key, value) SELECT " META_ADDED " || ticket, '1' FROM booking"
           " WHERE ticket = ?1 ON CONFLICT(key) DO NOTHING",
           "s", ticket);
}

static void forget_corrections(struct store *store, instant before)
{
    db_run(store->db,
           "DELETE FROM meta WHERE key LIKE " META_ADDED " || '%' AND key NOT IN"
           " (SELECT " META_ADDED " || ticket FROM booking WHERE ends_at >= ?1)",
           "i", before);
}

static bool is_closed(struct store *store, const char *ticket, instant before)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM request WHERE ticket = ?1 AND closed_at < ?2"
                  " UNION ALL SELECT 1 FROM booking WHERE ticket = ?1 AND ends_at < ?2",
                  "si", ticket, before) != 0;
}

static const struct op_row ops[] = {
    {OP_CONTACT, BY_STAFF, "ticket by", decide, apply},
    {OP_RENAME, BY_KIOSK, "ticket who", rename_decide, apply_names},
    {OP_ADD_WORDS, BY_KIOSK, "ticket", correcting_decide, apply_words},
    {0}};
static const struct typed_row typed[] = {
    {.kind = OP_CONTACT, .members = ""}, {.kind = OP_RENAME, .members = ""}, {0}};
static const struct replica_row rows[] = {
    {"corrected", PHASE_LAST, nullptr, note_correction, nullptr, is_closed, forget_corrections},
    {"amended", PHASE_LAST, amendment_put_row, amendment_merge_row, nullptr, is_closed, nullptr},
    {0},
};
const struct mechanism mechanism_contact = {
    .ops = ops, .typed = typed, .rows = rows, .ledger = &contact_page, .heard = retry_with_card};
