/* Finds the envelopes (encrypted personal data) that belong to a person, and groups them by record,
 * such as a request or a booking. */
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/parse/person_name.h"
#include "core/staff/envelope.h"
#include "core/store/body.h"
#include "features/data_rights/search.h"
#include "features/residents/people.h"
#include "features/riders/card.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"

enum key_match { KEY_NONE, KEY_OWN, KEY_RELATIVE, KEY_OTHER };

struct keys {
    struct holder *own; /* one for each of the person's phone numbers */
    size_t own_len;
    bool has_relative;
    unsigned char relative[HASH_SIZE];
};

/* An envelope that may be the person's. */
struct held {
    /* `op` is the row of the envelope's op. If the envelope holds typed texts for another record,
     * `typed_for` is the row of the op that made that record, and otherwise 0. */
    int64_t op, typed_for;
    char id[PERSON_ID_SIZE], about[PERSON_ID_SIZE], ticket[TICKET_SIZE];
    enum key_match key;
    bool makes_ticket;
    int64_t record; /* the index of the envelope's record, or -1 if it has none yet */
};

static enum key_match match_key(const struct keys *keys, const void *key, size_t len)
{
    if (len != HASH_SIZE) {
        return KEY_NONE;
    }
    for (const struct holder *own = keys->own; own < keys->own + keys->own_len; own++) {
        for (size_t i = 0; i < own->n; i++) {
            if (memcmp(own->keys[i], key, len) == 0) {
                return KEY_OWN;
            }
        }
    }
    return keys->has_relative && memcmp(keys->relative, key, len) == 0 ? KEY_RELATIVE : KEY_OTHER;
}

/* Reads from an op's body the id of the person or entry that the op is about. SQL cannot do this,
 * because the body of a parked op need not be JSON. */
static void read_about(const char *text, char out[PERSON_ID_SIZE])
{
    static const char *const names[] = {"person", "ref", "op"};
    json_auto_t *body = json_loads(text, 0, nullptr);
    for (size_t i = 0; i < sizeof names / sizeof names[0] && out[0] == '\0'; i++) {
        (void)str_copy(out, PERSON_ID_SIZE, row_text(body, names[i]));
    }
}

static bool may_be_asked(const struct rights_search *search, const struct held *one,
                         const char *body)
{
    const char *person = search->subject->person;
    if (search->subject->name[0] != '\0') {
        /* A search by name must consider every envelope, because names, unlike phone numbers, have
         * no stored hash to look up. */
        return true;
    }
    return person[0] != '\0'
               ? rights_names_resident(search, one->id) || rights_names_resident(search, body)
               : one->ticket[0] != '\0' && str_equal(one->ticket, search->subject->ticket);
}

#define HELD_COLUMNS(FIRST, NEXT)                                                                  \
    FIRST(HELD_COLUMN_OP, "e.op")                                                                  \
    NEXT(HELD_COLUMN_ID, "o.id")                                                                   \
    NEXT(HELD_COLUMN_CONTACT, "e.contact")                                                         \
    NEXT(HELD_COLUMN_TICKET, "coalesce(t.number, o.ticket, '')")                                   \
    NEXT(HELD_COLUMN_TICKET_OP, "t.op")                                                            \
    NEXT(HELD_COLUMN_BODY, "o.body")                                                               \
    NEXT(HELD_COLUMN_KIND, "o.kind")                                                               \
    NEXT(HELD_COLUMN_TYPED_FOR, "coalesce(x.record, 0)")                                           \
    NEXT(HELD_COLUMN_ASSESSED, "(SELECT min(f.person) FROM care_file f WHERE f.sealed = e.op)")
enum { COLUMNS_NUMBERED(HELD_COLUMNS) };
#define SELECT_HELD "SELECT " COLUMNS_SQL(HELD_COLUMNS)

/* Collects the envelopes that may be the person's. Other residents' details and envelopes that are
 * about no visitor are left out. */
static void scan(const struct rights_search *search, const struct keys *keys, struct buf *out)
{
    struct query *query = db_scan(
        store_db(search->call->store),
        SELECT_HELD
        " FROM envelope e JOIN op o ON o.n = e.op"
        " LEFT JOIN ticket t ON t.op = e.op LEFT JOIN typed_text x ON x.op = e.op"
        " WHERE e.box IS NOT NULL"
        " AND o.kind NOT IN('search_miss', 'search_dismiss', 'use_day',"
        " 'channel_add', 'staff_phone')"
        " AND NOT EXISTS (SELECT 1 FROM resident r WHERE r.op > 0 AND r.op = e.op AND r.id <> ?1)"
        " ORDER BY e.op",
        "s", search->subject->person);
    while (query_next(query)) {
        size_t len = 0;
        const void *key = query_blob(query, HELD_COLUMN_CONTACT, &len);
        struct held one = {.op = query_int(query, HELD_COLUMN_OP),
                           .typed_for = query_int(query, HELD_COLUMN_TYPED_FOR),
                           .key = match_key(keys, key, len),
                           .makes_ticket = !query_is_null(query, HELD_COLUMN_TICKET_OP),
                           .record = -1};
        (void)str_copy(one.ticket, sizeof one.ticket, query_text(query, HELD_COLUMN_TICKET));
        const unsigned char *id = query_blob(query, HELD_COLUMN_ID, &len);
        hex_encode(id, len < OP_ID_SIZE ? len : OP_ID_SIZE, one.id);
        /* A visitor who joins another's report shares its ticket but is a different person, so a
         * join counts only if its phone number is that of the person searched for. */
        bool is_join = str_equal(query_text(query, HELD_COLUMN_KIND), op_kind_word(OP_JOIN));
        if (is_join ? one.key != KEY_OWN
                    : one.key == KEY_OTHER &&
                          !may_be_asked(search, &one, query_text(query, HELD_COLUMN_BODY))) {
            continue;
        }
        /* The resident whom a care assessment is about is read from the query's row before the op's
         * body is tried, because the assessment may have moved to another station with its care
         * file. */
        (void)str_copy(one.about, sizeof one.about, query_text(query, HELD_COLUMN_ASSESSED));
        read_about(query_text(query, HELD_COLUMN_BODY), one.about);
        buf_append(out, &one, sizeof one);
    }
}

static bool find_owner(const struct rights_search *search, struct held *one)
{
    const char *const names[] = {one->ticket, one->id, one->about};
    for (size_t i = 0; i < sizeof names / sizeof names[0] && one->record < 0; i++) {
        const json_t *owner = json_object_get(search->owners, names[i]);
        one->record = owner != nullptr ? json_integer_value(owner) : -1;
    }
    for (size_t i = 0; one->record < 0 && one->typed_for != 0 && i < rights_count(search); i++) {
        one->record = rights_at(search, i)->op == one->typed_for ? (int64_t)i : -1;
    }
    return one->record >= 0;
}

static bool is_of_resident(const struct rights_search *search, const struct held *one)
{
    struct person person;
    const char *id = one->about[0] != '\0' ? one->about : one->id;
    return people_find(search->call->store, id, &person) ||
           merged_find_kept(search->call->store, id, &person);
}

/* Returns the person's phone number, normalised by phone_dial, if `i` is 0, and otherwise that of
 * the person's i-th former entry in the register of residents. Returns "" if that entry has
 * none. */
static const char *find_phone(const struct rights_search *search, size_t i, char out[PHONE_SIZE])
{
    (void)phone_dial(i == 0 ? search->found->phone : search->former.all[i - 1].details.phone, out);
    return out;
}

/* Returns whether `phone` is among the person's first `n` phone numbers, as find_phone lists
 * them. */
static bool has_phone(const struct rights_search *search, const char *phone, size_t n)
{
    char own[PHONE_SIZE];
    for (size_t i = 0; i < n; i++) {
        if (str_equal(find_phone(search, i, own), phone)) {
            return true;
        }
    }
    return false;
}

struct likeness {
    bool has_phone, has_name, is_child;
};

static struct likeness compare(const struct rights_search *search, int64_t op)
{
    SCOPED_SECRET_ARENA scratch = {};
    struct ledger_call call = {
        .store = search->call->store, .keys = search->call->keys, .arena = &scratch};
    const char *name = search->found->name;
    char phone[PHONE_SIZE];
    json_auto_t *opened = ledger_open(&call, op);
    struct likeness likeness = {
        .has_phone = phone_dial(row_text(opened, "phone"), phone) &&
                     has_phone(search, phone, 1 + search->former.n),
        .has_name = (name[0] != '\0' && person_name_equal(row_text(opened, "name"), name)) ||
                    merged_has_name(search->former, row_text(opened, "name")),
        .is_child = name[0] != '\0' && strstr(row_text(opened, "children"), name) != nullptr};
    return likeness;
}

/* Adds a new record to the search results for this envelope, if the envelope matches the person
 * searched for. */
static void try_record(struct rights_search *search, struct held *one)
{
    bool is_wish = rights_names_resident(search, one->about);
    struct likeness likeness = {.has_phone = one->key == KEY_OWN};
    if (!is_wish && one->key != KEY_OWN) {
        if (search->subject->ticket[0] != '\0' || is_of_resident(search, one)) {
            return;
        }
        likeness = compare(search, one->op);
    }
    if (!is_wish && !likeness.has_phone && !likeness.has_name && !likeness.is_child) {
        return;
    }
    bool is_correction = !one->makes_ticket && one->about[0] != '\0';
    struct rights_record *record =
        rights_add_op(search, one->op, is_correction ? one->about : nullptr);
    record->is_by_phone = likeness.has_phone && !is_wish;
    record->whose =
        is_wish || (likeness.has_name && one->key == KEY_RELATIVE) ? WHOSE_THEIRS : WHOSE_UNSURE;
    one->record = (int64_t)rights_count(search) - 1;
}

static void hand_over(struct rights_search *search, struct held *all, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (find_owner(search, &all[i])) {
            rights_at(search, (size_t)all[i].record)->envelopes_len++;
        }
    }
    for (size_t i = 0; i < rights_count(search); i++) {
        struct rights_record *record = rights_at(search, i);
        record->envelopes =
            arena_array(search->call->arena, record->envelopes_len, sizeof *record->envelopes);
        record->envelopes_len = 0;
    }
    for (size_t i = 0; i < n; i++) {
        if (all[i].record >= 0) {
            struct rights_record *record = rights_at(search, (size_t)all[i].record);
            record->envelopes[record->envelopes_len++] = all[i].op;
        }
    }
}

static enum status make_keys(const struct rights_search *search, const struct contact_cost *cost,
                             const char *relative, struct keys *out)
{
    struct store *store = search->call->store;
    unsigned char key[HASH_SIZE];
    char phone[PHONE_SIZE];
    out->own = arena_array(search->call->arena, 1 + search->former.n, sizeof *out->own);
    for (size_t i = 0; i <= search->former.n; i++) {
        if (find_phone(search, i, phone)[0] == '\0' || has_phone(search, phone, i)) {
            continue;
        }
        enum status status = envelope_contact(store, cost, phone, key);
        if (status != OK) {
            return status;
        }
        card_find_holder(store, key, &out->own[out->own_len++]);
    }
    out->has_relative = phone_is_whole(relative);
    return out->has_relative ? envelope_contact(store, cost, relative, out->relative) : OK;
}

enum status rights_find_envelopes(struct rights_search *search, const struct contact_cost *cost,
                                  const char *relative)
{
    struct keys keys = {.has_relative = false};
    SCOPED_BUF held = {};
    enum status status = make_keys(search, cost, relative, &keys);
    scan(search, &keys, &held);
    struct held *all = (struct held *)(void *)held.data;
    size_t n = held.len / sizeof *all;
    for (size_t i = 0; i < n; i++) {
        if (all[i].makes_ticket && json_object_get(search->owners, all[i].ticket) == nullptr) {
            try_record(search, &all[i]);
        }
    }
    /* The loop runs backwards, so that a record is matched against the person by its latest
     * corrected details. */
    for (size_t i = n; i-- > 0;) {
        bool may_begin = all[i].key == KEY_OWN || all[i].ticket[0] == '\0';
        if (!all[i].makes_ticket && !find_owner(search, &all[i]) && may_begin) {
            try_record(search, &all[i]);
        }
    }
    hand_over(search, all, n);
    return status;
}
