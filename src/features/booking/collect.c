#include "features/booking/collect.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/staff/right.h"
#include "features/booking/party.h"
#include "features/booking/places.h"

#define LEAD "(SELECT lead FROM ticket WHERE number = ?1 LIMIT 1)"

/* The column `is_child` of the table `named` is 0 for an adult, 1 for a child, and 2 for a child
 * whose name was replaced. */
#define COUNTS "is_child < 2"

/* A phone's booking and the collector that its form names are stored in one transaction. */
enum { WITH_BOOKING_S = 10 };

/* ---- naming ---- */

static bool is_who(const char *who)
{
    return str_equal(who, NAMED_ADULT) || str_equal(who, NAMED_CHILD) ||
           str_equal(who, NAMED_NOBODY);
}

/* When the last date on the slip ends; 0: there is none. */
static instant last_end(struct application *a)
{
    return db_int(a->store->db, 0,
                  "SELECT max(b.ends_at) FROM booking b WHERE b.op IN " SLIP_OPS_SQL
                  " AND " BOOKING_IS_CURRENT,
                  "s", a->body.ticket);
}

bool collect_find_contact(struct store *store, const char *ticket, unsigned char contact[HASH_SIZE])
{
    size_t len = 0;
    struct query *query = db_query(store->db,
                                   "SELECT e.contact FROM booking b JOIN envelope e ON e.op = b.op"
                                   " WHERE b.ticket = ?1 AND e.contact IS NOT NULL",
                                   "s", ticket);
    if (query_next(query)) {
        const void *bytes = query_blob(query, 0, &len);
        memcpy(contact, bytes, len == HASH_SIZE ? HASH_SIZE : 0);
        query_end(query);
    }
    return len == HASH_SIZE;
}

static bool is_by_holder(struct application *a)
{
    return a->envelope != NULL && a->envelope->has_contact &&
           db_int(a->store->db, 0,
                  "SELECT 1 FROM envelope WHERE op IN " SLIP_OPS_SQL " AND contact = ?2 LIMIT 1",
                  "sb", a->body.ticket, a->envelope->contact, (size_t)HASH_SIZE) != 0;
}

/* The op never waits for its ticket: the phone number could not be compared later. */
enum reason collect_check_holder(struct application *a)
{
    return last_end(a) <= a->judged_at ? REASON_NOT_ALLOWED_NOW
           : !is_by_holder(a)          ? REASON_OTHER_PHONE
                                       : REASON_NONE;
}

/* A forwarded screenshot and a known phone number must not be enough to collect a child. */
static bool is_too_late_by_phone(struct application *a, const char *who)
{
    return facts_is_by_phone(a) && !str_equal(who, NAMED_CHILD) &&
           db_int(a->store->db, 0,
                  "SELECT max(b.created_at) FROM booking b WHERE b.op IN " SLIP_OPS_SQL, "s",
                  a->body.ticket) < a->judged_at - WITH_BOOKING_S;
}

static void entrust_judge(struct application *a)
{
    const char *who = row_text(a->body.json, "who");
    int64_t named =
        db_int(a->store->db, 0, "SELECT count(*) FROM named WHERE " COUNTS " AND lead = " LEAD, "s",
               a->body.ticket);
    enum reason objection = is_hub(a->store) ? collect_check_holder(a) : REASON_NONE;
    if (!is_who(who)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (is_too_late_by_phone(a, who)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (objection != REASON_NONE) {
        verdict_set(a, VERDICT_REFUSED, objection);
    } else if (named >= NAMED_MAX && !str_equal(who, NAMED_NOBODY)) {
        verdict_set(a, VERDICT_REFUSED, REASON_TOO_MANY_NAMES);
        a->verdict.limit = NAMED_MAX;
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

/* The next names will get the bits of those that go (party.h). */
static void forget_who_came(struct application *a)
{
    db_run(a->store->db,
           "UPDATE booking SET came_which = 0 WHERE came_which >= ?2 AND op IN " SLIP_OPS_SQL, "si",
           a->body.ticket, INT64_C(1) << PARTY_BOOKED_MAX);
}

void collect_replace_children(struct application *a)
{
    forget_who_came(a);
    db_run(a->store->db, "UPDATE named SET is_child = 2 WHERE is_child = 1 AND lead = " LEAD, "s",
           a->body.ticket);
}

static void entrust_effect(struct application *a)
{
    const char *who = row_text(a->body.json, "who");
    if (!is_hub(a->store)) {
        return;
    }
    if (str_equal(who, NAMED_NOBODY)) {
        forget_who_came(a);
        db_run(a->store->db, "DELETE FROM named WHERE lead = " LEAD, "s", a->body.ticket);
        return;
    }
    db_run(a->store->db,
           "INSERT INTO named(op, lead, is_child) VALUES(?2, coalesce(" LEAD ", ?1), ?3)", "sii",
           a->body.ticket, a->n, (int64_t)str_equal(who, NAMED_CHILD));
    a->over_at = last_end(a);
}

void collect_follow_dates(struct application *a, const char *ticket)
{
    db_run(
        a->store->db,
        "UPDATE envelope SET erase_at = erase_days * 86400 + coalesce((SELECT max(b.ends_at) FROM booking b"
        " WHERE b.op IN " SLIP_OPS_SQL "), ?2) WHERE erase_at IS NOT NULL"
        " AND op IN (SELECT op FROM named WHERE lead = " LEAD ")",
        "si", ticket, a->judged_at);
}

static size_t list_named(struct store *store, const char *ticket, bool are_replaced,
                         struct arena *arena, struct named_row out[NAMED_MAX])
{
    size_t n = 0, len = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT o.id, m.is_child, e.box FROM named m JOIN op o ON o.n = m.op"
                 " LEFT JOIN envelope e ON e.op = m.op WHERE m.lead = " LEAD
                 " AND m.is_child / 2 = ?2 ORDER BY m.op",
                 "si", ticket, (int64_t)are_replaced);
    for (; n < NAMED_MAX && query_next(query); n++) {
        const void *bytes = query_blob(query, 0, &len);
        out[n] = (struct named_row){.is_child = query_int(query, 1) != 0};
        memcpy(out[n].op.bytes, bytes, len < OP_ID_SIZE ? len : OP_ID_SIZE);
        bytes = query_blob(query, 2, &out[n].box_len);
        if (out[n].box_len > 0) {
            out[n].box = memcpy(arena_alloc(arena, out[n].box_len), bytes, out[n].box_len);
        }
    }
    query_end(query);
    return n;
}

size_t collect_named(struct store *store, const char *ticket, struct arena *arena,
                     struct named_row out[NAMED_MAX])
{
    return list_named(store, ticket, false, arena, out);
}

size_t collect_list_replaced(struct store *store, const char *ticket, struct arena *arena,
                             struct named_row out[NAMED_MAX])
{
    return list_named(store, ticket, true, arena, out);
}

/* The booking has a name for each place that it was made for, until the holder gives them anew. */
void collect_put_named(struct store *store, const char *ticket, struct buf *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT sum(CAST(is_child = 0 AS INTEGER)), sum(CAST(is_child = 1 AS INTEGER)),"
        " (SELECT b.seats - coalesce((SELECT CAST(r.body ->> 'names' AS INTEGER) FROM typed_text x"
        "   JOIN op r ON r.n = x.op WHERE x.record IN " SLIP_OPS_SQL " AND r.kind = 'rename'"
        "   AND r.code = 'accepted' AND r.body ->> 'who' = 'children' ORDER BY r.n DESC LIMIT 1),"
        "  CAST(o.body ->> 'seats' AS INTEGER))"
        "  FROM booking b JOIN op o ON o.n = b.op WHERE b.ticket = ?1)"
        " FROM named WHERE lead = " LEAD,
        "s", ticket);
    if (query_next(query)) {
        put_int(out, "adults", query_int(query, 0));
        put_int(out, "children", query_int(query, 1));
        if (query_int(query, 2) > query_int(query, 1)) {
            put_int(out, "unnamed", query_int(query, 2) - query_int(query, 1));
        }
        query_end(query);
    }
}

/* ---- signing out ---- */

bool collect_is_over(struct store *store, const char *ticket)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM ticket_event WHERE ticket = ?1 AND kind = 'collect'"
                  " UNION ALL SELECT 1 FROM op WHERE acked = 0 AND ticket = ?1"
                  " AND kind = 'collect' AND code = 'provisional' LIMIT 1",
                  "s", ticket) != 0;
}

/* Without `op` it is whoever booked. */
static bool is_entrusted(struct application *a)
{
    return row_text(a->body.json, "op")[0] == '\0' ||
           db_int(a->store->db, 0,
                  "SELECT 1 FROM named m JOIN op o ON o.n = m.op WHERE m.lead = " LEAD
                  " AND m.is_child = 0 AND o.id = ?2",
                  "sb", a->body.ticket, a->body.op.bytes, sizeof a->body.op.bytes) != 0;
}

static void collect_judge(struct application *a)
{
    struct booking_row row;
    if (move_settle_proof(a, booking_read(a, a->body.ticket, &row))) {
        return;
    }
    bool is_in = row.facts.state == BOOKING_CHECKED_IN || !is_hub(a->store);
    if (!right_holds(a, RIGHT_CHECK_IN, a->body.ticket)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
    } else if (!is_in || collect_is_over(a->store, a->body.ticket)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (!is_entrusted(a)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_NAMED);
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

static void collect_effect(struct application *a)
{
    if (is_hub(a->store)) {
        ticket_event_add(a, a->body.ticket, "collect", "");
    }
}

static const struct op_row ops[] = {
    {OP_ENTRUST, BY_KIOSK, "ticket who", entrust_judge, entrust_effect},
    {OP_COLLECT, BY_STAFF, "ticket by", collect_judge, collect_effect},
    {0},
};
static const struct derived_row derived[] = {{"named", "op, lead, is_child"}, {0}};
const struct mechanism mechanism_collect = {.ops = ops, .derived = derived};
