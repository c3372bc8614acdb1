#include "service/staff_api/resident_history.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/booking_sql.h"
#include "core/domain/booking_status.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/phrase.h"
#include "core/parse/person_name.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/lending/loan_item.h"
#include "features/residents/merged.h"
#include "service/staff_api/requests/request_summary.h"

struct gathering {
    struct ledger_call *call;
    const char *person;
    /* The contact key derived from the resident's phone number. All zeros match nothing. */
    unsigned char contact[HASH_SIZE];
    const struct person_details *details;
    struct former_entries former;
    struct buf housemates; /* the housemates' names, as pointers into the arena */
    struct buf entries;
    size_t of_others;
};

/* ---- whose ticket it is ---- */

static void add_housemate(void *ctx, const struct person *person,
                          const struct person_details *details)
{
    struct gathering *gathering = ctx;
    if (details != nullptr && !str_equal(person->id, gathering->person)) {
        const char *name = arena_strdup(gathering->call->arena, details->name);
        buf_append(&gathering->housemates, &name, sizeof name);
    }
}

static bool is_housemate(const struct gathering *gathering, const char *name)
{
    const char *housemate = nullptr;
    for (size_t at = 0; at < gathering->housemates.len; at += sizeof housemate) {
        memcpy(&housemate, gathering->housemates.data + at, sizeof housemate);
        if (person_name_equal(name, housemate)) {
            return true;
        }
    }
    return false;
}

/* Returns whether `given`, the name entered on a ticket, lacks the resident's registered surname,
 * which may be at any position, as in 老王 or 王阿姨. Names in Latin letters are not compared. */
static bool lacks_surname(const char *given, const char *registered)
{
    char surname[5] = "";
    size_t len = 0;
    if (given[0] == '\0' || registered[0] == '\0' ||
        !utf8_is_chinese(utf8_next(given, strlen(given), &len)) ||
        !utf8_is_chinese(utf8_next(registered, strlen(registered), &len))) {
        return false;
    }
    memcpy(surname, registered, len);
    return !person_name_contains(given, surname);
}

static bool is_other_sex(const char *title, const char *sex)
{
    return (str_equal(sex, "f") && phrase_is(title, MSG_CONTACT_MR)) ||
           (str_equal(sex, "m") && phrase_is(title, MSG_CONTACT_MS));
}

/* Returns whether this op is already listed. A wish that the resident made can be found twice if it
 * carries a former phone number, which is searched later. */
static bool has_op(const struct gathering *gathering, int64_t op)
{
    const struct history_entry *all = (const void *)gathering->entries.data;
    for (size_t i = 0; gathering->former.n > 0 && i < gathering->entries.len / sizeof *all; i++) {
        if (all[i].op == op) {
            return true;
        }
    }
    return false;
}

/* Adds a ticket that has the resident's phone number, unless it names somebody else. */
static void add_by_phone(struct gathering *gathering, struct history_entry entry)
{
    const struct person_details *details = gathering->details;
    json_auto_t *sealed = ledger_open(gathering->call, entry.op);
    const char *name = row_text(sealed, "name");
    entry.is_uncertain = details == nullptr || !(person_name_equal(name, details->name) ||
                                                 merged_has_name(gathering->former, name));
    if (entry.is_uncertain && details != nullptr &&
        (lacks_surname(name, details->name) || is_housemate(gathering, name) ||
         is_other_sex(row_text(sealed, "address"), details->sex))) {
        gathering->of_others++;
    } else {
        buf_append(&gathering->entries, &entry, sizeof entry);
    }
}

/* ---- the records ---- */

/* Every query of the history begins with these columns, and then has some of its own. */
enum {
    ENTRY_COLUMN_AT,
    ENTRY_COLUMN_OP,
    ENTRY_COLUMN_TICKET,
    ENTRY_COLUMN_SUBJECT,
    ENTRY_COLUMN_STATE,
    ENTRY_COLUMN_COUNT
};
constexpr int REQUEST_COLUMN_IS_WISH = ENTRY_COLUMN_COUNT;
enum { BOOKING_COLUMN_SEATS = ENTRY_COLUMN_COUNT, BOOKING_COLUMN_ENDS_AT };
enum { LOAN_COLUMN_DUE_AT = ENTRY_COLUMN_COUNT, LOAN_COLUMN_STATION };
enum { VISIT_COLUMN_MEMBER = ENTRY_COLUMN_COUNT, VISIT_COLUMN_DAY };

static struct history_entry read_entry(const struct gathering *gathering, enum history_kind kind,
                                       struct query *query)
{
    struct arena *arena = gathering->call->arena;
    return (struct history_entry){
        .kind = kind,
        .at = query_int(query, ENTRY_COLUMN_AT),
        .op = query_int(query, ENTRY_COLUMN_OP),
        .ticket = arena_strdup(arena, query_text(query, ENTRY_COLUMN_TICKET)),
        .subject = arena_strdup(arena, query_text(query, ENTRY_COLUMN_SUBJECT)),
        .state = arena_strdup(arena, query_text(query, ENTRY_COLUMN_STATE)),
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
    struct query *query = db_query(
        store_db(gathering->call->store),
        "SELECT filed_at, op, ticket, kind, state, max(is_wish) FROM ("
        "SELECT r.filed_at, r.op, r.ticket, r.kind, r.state, 0 AS is_wish FROM envelope e"
        " JOIN request r ON r.op = e.op WHERE e.contact = ?1"
        " UNION ALL SELECT r.filed_at, r.op, r.ticket, r.kind, r.state, 1 FROM care_event c"
        " JOIN request r ON r.ticket = c.ref JOIN envelope e ON e.op = r.op"
        " WHERE c.person = ?2 AND c.kind = 'care_wish' AND e.box IS NOT NULL"
        ") AS found GROUP BY filed_at, op, ticket, kind, state",
        "bs", gathering->contact, sizeof gathering->contact, gathering->person);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_REQUEST, query);
        /* An ordinary request that shares a confidential one's title needs the same right.
         * Otherwise the list would tell the two apart. */
        bool is_discreet = request_kind_is_discreet(
            catalogue,
            retired_find_request(gathering->call->store, entry.subject, gathering->call->arena));
        if (!may_list(gathering, entry.ticket, is_discreet ? RIGHT_OPEN_REQUEST : RIGHT_LIST) ||
            has_op(gathering, entry.op)) {
            continue;
        }
        if (query_int(query, REQUEST_COLUMN_IS_WISH) != 0) {
            buf_append(&gathering->entries, &entry, sizeof entry);
        } else {
            add_by_phone(gathering, entry);
        }
    }
}

static void gather_bookings(struct gathering *gathering)
{
    struct query *query =
        db_query(store_db(gathering->call->store),
                 "SELECT " BOOKING_OWN_TIME ", b.op, b.ticket, b.programme, " BOOKING_SHOWN_WORD
                 ", b.seats, b.ends_at"
                 " FROM envelope e JOIN booking b ON b.op = e.op WHERE e.contact = ?1"
                 " AND b.state <> 'refused'",
                 "b", gathering->contact, sizeof gathering->contact);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_BOOKING, query);
        entry.seats = (int32_t)query_int(query, BOOKING_COLUMN_SEATS);
        entry.state = booking_status_word(booking_status_at(
            entry.state, false, query_int(query, BOOKING_COLUMN_ENDS_AT), gathering->call->now));
        if (may_list(gathering, entry.ticket, RIGHT_LIST)) {
            add_by_phone(gathering, entry);
        }
    }
}

static void gather_loans(struct gathering *gathering)
{
    struct query *query = db_query(
        store_db(gathering->call->store),
        "SELECT l.lent_at, l.op, l.ticket, l.item, " LOAN_SHOWN_WORD ", l.due_at, l.station"
        " FROM envelope e JOIN loan l ON l.op = e.op WHERE e.contact = ?1",
        "b", gathering->contact, sizeof gathering->contact);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_LOAN, query);
        entry.due_at = query_int(query, LOAN_COLUMN_DUE_AT);
        if (care_works_at(gathering->call->member, query_text(query, LOAN_COLUMN_STATION))) {
            add_by_phone(gathering, entry);
        }
    }
}

/* Adds the care visits. Daily checks of a resident's curtain are left out, because they would bury
 * everything else; only the care file lists them. */
static void gather_visits(struct gathering *gathering)
{
    struct query *query = db_query(store_db(gathering->call->store),
                                   "SELECT at, op, '', way, result, member, day FROM care_entry"
                                   " WHERE person = ?1 AND undone = '' AND way <> 'curtain'"
                                   " AND result NOT IN" CARE_INTENTIONS,
                                   "s", gathering->person);
    while (query_next(query)) {
        struct history_entry entry = read_entry(gathering, HISTORY_VISIT, query);
        entry.member = arena_strdup(gathering->call->arena, query_text(query, VISIT_COLUMN_MEMBER));
        entry.at = instant_of_day((day_number)query_int(query, VISIT_COLUMN_DAY),
                                  second_of_instant(entry.at));
        buf_append(&gathering->entries, &entry, sizeof entry);
    }
}

static void gather_tickets(struct gathering *gathering)
{
    gather_requests(gathering);
    gather_bookings(gathering);
    gather_loans(gathering);
}

/* Adds the tickets of the phone numbers that the resident's register entries had before they were
 * merged. */
static enum status gather_former(struct gathering *gathering, const struct contact_cost *cost)
{
    const struct former_entry *all = gathering->former.all;
    enum status status = OK;
    for (size_t i = 0; i < gathering->former.n && status == OK; i++) {
        const char *phone = all[i].details.phone;
        bool is_new = phone_is_whole(phone) && !str_equal(phone, gathering->details->phone);
        for (size_t k = 0; k < i; k++) {
            is_new = is_new && !str_equal(phone, all[k].details.phone);
        }
        if (is_new) {
            status = envelope_contact(gathering->call->store, cost, phone, gathering->contact);
        }
        if (is_new && status == OK) {
            gather_tickets(gathering);
        }
    }
    return status;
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
    const struct person *person = &resident->care.file.person;
    struct gathering gathering = {
        .call = &resident->call, .person = person->id, .details = details};
    enum status status = OK;
    if (details != nullptr) {
        gathering.former = merged_list(resident->call.store, resident->call.keys, person->id,
                                       resident->call.arena);
    }
    if (details != nullptr && phone_is_whole(details->phone)) {
        status = envelope_contact(resident->call.store, cost, details->phone, gathering.contact);
        struct people_filter home = {
            .station = person->station, .household = person->household, .has_ended = true};
        people_each(resident->call.store, resident->call.keys, &home, add_housemate, &gathering);
    }
    gather_tickets(&gathering);
    status = status == OK ? gather_former(&gathering, cost) : status;
    gather_visits(&gathering);
    size_t n = gathering.entries.len / sizeof *out->all;
    *out =
        (struct resident_history){.all = arena_array(resident->call.arena, n + 1, sizeof *out->all),
                                  .n = n,
                                  .of_others = gathering.of_others};
    if (n > 0) {
        memcpy(out->all, gathering.entries.data, gathering.entries.len);
        qsort(out->all, n, sizeof *out->all, by_latest);
    }
    for (size_t i = 0; i < n; i++) {
        out->counts[out->all[i].kind]++;
    }
    buf_fini(&gathering.entries);
    buf_fini(&gathering.housemates);
    return status;
}
