#include "service/staff_api/resident_history.h"

#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "service/staff_api/request_summary.h"

struct gathering {
    struct ledger_call *call;
    const char *person;
    unsigned char contact[HASH_SIZE]; /* Zeroes match nothing. */
    struct buf entries;
};

/* Of a row that begins with the time, the op, the ticket, the subject and the state. */
static struct history_entry read_entry(const struct gathering *gathering, enum history_kind kind,
                                       struct query *query)
{
    struct arena *arena = gathering->call->arena;
    return (struct history_entry){.kind = kind,
                                  .at = query_int(query, 0),
                                  .op = query_int(query, 1),
                                  .ticket = arena_strdup(arena, query_text(query, 2)),
                                  .subject = arena_strdup(arena, query_text(query, 3)),
                                  .state = arena_strdup(arena, query_text(query, 4)),
                                  .member = ""};
}

static bool may_list(const struct gathering *gathering, const char *ticket, enum right right)
{
    const struct member *member = gathering->call->member;
    struct right_matter matter;
    return member_matter(gathering->call->store, member, ticket, &matter) &&
           !matter.is_confidential && member_may(member->role, right, &matter);
}

static void gather_requests(struct gathering *gathering)
{
    const struct catalogue *catalogue = gathering->call->catalogue;
    struct query *query =
        db_query(store_db(gathering->call->store),
                 "SELECT r.filed_at, r.op, r.ticket, r.kind, r.state FROM envelope e"
                 " JOIN request r ON r.op = e.op WHERE e.contact = ?1"
                 " UNION SELECT r.filed_at, r.op, r.ticket, r.kind, r.state FROM care_event c"
                 " JOIN request r ON r.ticket = c.ref JOIN envelope e ON e.op = r.op"
                 " WHERE c.person = ?2 AND c.kind = 'care_wish' AND e.box IS NOT NULL",
                 "bs", gathering->contact, sizeof gathering->contact, gathering->person);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_REQUEST, query);
        /* Listing a request that shares a confidential one's title would tell the two apart. */
        bool is_discreet =
            request_kind_is_discreet(catalogue, catalogue_find_request(catalogue, entry.subject));
        if (may_list(gathering, entry.ticket, is_discreet ? RIGHT_OPEN_REQUEST : RIGHT_LIST)) {
            buf_append(&gathering->entries, &entry, sizeof entry);
        }
    }
}

static void gather_bookings(struct gathering *gathering)
{
    struct query *query =
        db_query(store_db(gathering->call->store),
                 "SELECT b.starts_at, b.op, b.ticket, b.programme,"
                 " CASE WHEN " BOOKING_IS_CALLED_OFF
                 " THEN 'called_off' ELSE b.state END, b.seats, b.ends_at"
                 " FROM envelope e JOIN booking b ON b.op = e.op WHERE e.contact = ?1"
                 " AND b.state <> 'refused'",
                 "b", gathering->contact, sizeof gathering->contact);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_BOOKING, query);
        entry.seats = (int32_t)query_int(query, 5);
        entry.state = booking_told_word(entry.state, query_int(query, 6), gathering->call->now);
        if (may_list(gathering, entry.ticket, RIGHT_LIST)) {
            buf_append(&gathering->entries, &entry, sizeof entry);
        }
    }
}

static void gather_loans(struct gathering *gathering)
{
    struct query *query =
        db_query(store_db(gathering->call->store),
                 "SELECT l.lent_at, l.op, l.ticket, l.item, CASE WHEN l.is_lost <> 0 THEN 'lost'"
                 " WHEN l.returned_at IS NULL THEN 'out' ELSE 'back' END, l.due_at, l.station"
                 " FROM envelope e JOIN loan l ON l.op = e.op WHERE e.contact = ?1",
                 "b", gathering->contact, sizeof gathering->contact);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_LOAN, query);
        entry.due_at = query_int(query, 5);
        if (care_works_at(gathering->call->member, query_text(query, 6))) {
            buf_append(&gathering->entries, &entry, sizeof entry);
        }
    }
}

/* The daily looks at a curtain would bury everything else, so only the care file lists them. */
static void gather_visits(struct gathering *gathering)
{
    struct query *query = db_query(store_db(gathering->call->store),
                                   "SELECT at, op, '', way, result, member, day FROM care_entry"
                                   " WHERE person = ?1 AND undone = '' AND way <> 'curtain'",
                                   "s", gathering->person);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_VISIT, query);
        entry.member = arena_strdup(gathering->call->arena, query_text(query, 5));
        entry.at = instant_of_day((day_number)query_int(query, 6), second_of_instant(entry.at));
        buf_append(&gathering->entries, &entry, sizeof entry);
    }
}

static int by_latest(const void *one, const void *other)
{
    const struct history_entry *a = one, *b = other;
    return a->at != b->at ? (a->at < b->at) - (a->at > b->at) : (a->op < b->op) - (a->op > b->op);
}

enum status resident_history_read(struct resident *resident, const struct contact_cost *cost,
                                  struct resident_history *out)
{
    const struct person_details *details = resident->care.details;
    struct gathering gathering = {.call = &resident->call, .person = resident->care.file.person.id};
    enum status status = OK;
    if (details != NULL && phone_is_whole(details->phone)) {
        status = envelope_contact(resident->call.store, cost, details->phone, gathering.contact);
    }
    gather_requests(&gathering);
    gather_bookings(&gathering);
    gather_loans(&gathering);
    gather_visits(&gathering);
    size_t n = gathering.entries.len / sizeof *out->all;
    *out = (struct resident_history){
        .all = arena_array(resident->call.arena, n + 1, sizeof *out->all), .n = n};
    if (n > 0) {
        memcpy(out->all, gathering.entries.data, gathering.entries.len);
        qsort(out->all, n, sizeof *out->all, by_latest);
    }
    for (size_t i = 0; i < n; i++) {
        out->counts[out->all[i].kind]++;
    }
    buf_fini(&gathering.entries);
    return status;
}
