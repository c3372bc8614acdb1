#include "features/booking/collect.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/staff/right.h"
#include "features/booking/party.h"
#include "features/booking/places.h"

#define LEAD "(SELECT lead FROM ticket WHERE number = ?1 LIMIT 1)"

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

/* It never waits for its ticket: the phone number could not be compared later. */
static void entrust_judge(struct application *a)
{
    const char *who = row_text(a->body.json, "who");
    int64_t named = db_int(a->store->db, 0, "SELECT count(*) FROM named WHERE lead = " LEAD, "s",
                           a->body.ticket);
    if (!is_who(who)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
    } else if (!is_hub(a->store)) {
        verdict_set(a, VERDICT_PROVISIONAL, REASON_AWAITING_HUB);
    } else if (last_end(a) <= a->judged_at) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    } else if (!is_by_holder(a)) {
        verdict_set(a, VERDICT_REFUSED, REASON_OTHER_PHONE);
    } else if (named >= NAMED_MAX && !str_equal(who, NAMED_NOBODY)) {
        verdict_set(a, VERDICT_REFUSED, REASON_TOO_MANY_NAMES);
        a->verdict.limit = NAMED_MAX;
    } else {
        verdict_set(a, VERDICT_ACCEPTED, REASON_NONE);
    }
}

static void entrust_effect(struct application *a)
{
    const char *who = row_text(a->body.json, "who");
    if (!is_hub(a->store)) {
        return;
    }
    if (str_equal(who, NAMED_NOBODY)) {
        /* The next names will get the bits of these. */
        db_run(a->store->db,
               "UPDATE booking SET came_which = 0 WHERE came_which >= ?2 AND op IN " SLIP_OPS_SQL,
               "si", a->body.ticket, INT64_C(1) << PARTY_BOOKED_MAX);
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

size_t collect_named(struct store *store, const char *ticket, struct arena *arena,
                     struct named_row out[NAMED_MAX])
{
    size_t n = 0, len = 0;
    struct query *query =
        db_query(store->db,
                 "SELECT o.id, m.is_child, e.box FROM named m JOIN op o ON o.n = m.op"
                 " LEFT JOIN envelope e ON e.op = m.op WHERE m.lead = " LEAD " ORDER BY m.op",
                 "s", ticket);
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

void collect_put_named(struct store *store, const char *ticket, struct buf *out)
{
    struct query *query = db_query(
        store->db,
        "SELECT sum(CAST(is_child = 0 AS INTEGER)), sum(is_child) FROM named WHERE lead = " LEAD,
        "s", ticket);
    if (query_next(query)) {
        put_int(out, "adults", query_int(query, 0));
        put_int(out, "children", query_int(query, 1));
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
