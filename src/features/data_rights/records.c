#include "features/data_rights/records.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/domain/number.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "core/parse/person_name.h"
#include "core/staff/complaint.h"
#include "core/staff/member.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/data_rights/search.h"
#include "features/lending/content.h"
#include "features/residents/people.h"
#include "lib/db/columns.h"

struct rights_subject rights_subject_parse(const char *typed, struct arena *arena)
{
    struct rights_subject subject = {"", "", "", ""};
    char phone[PHONE_SIZE], ticket[TICKET_SIZE];
    /* A ticket number may be all digits, like a phone number. A phone number rarely ends in a valid
     * check character, which tells the two apart. */
    if (!phone_is_mobile(typed) && number_parse(typed, ticket) && !phone_is_national(typed)) {
        subject.ticket = arena_strdup(arena, ticket);
    } else if (phone_dial(typed, phone)) {
        subject.phone = arena_strdup(arena, phone);
    } else {
        subject.name = typed;
    }
    return subject;
}

const char *rights_record_label(struct ledger_call *call, const struct rights_record *record)
{
    const char *kind = text_word(call->lang, "rights_kind", record->kind);
    kind = kind != nullptr ? kind : say(call, MSG_RIGHTS_KIND_OTHER);
    return record->title[0] != '\0' ? LP(call, "%s · %s", kind, record->title) : kind;
}

bool rights_has_texts(struct store *store, int64_t op)
{
    return op != 0 && db_int(store->db, 0,
                             "SELECT 1 FROM typed_text WHERE record = ?1 AND is_erased = 0"
                             " AND has_text = 1 LIMIT 1",
                             "i", op) != 0;
}

/* ---- one record ---- */

void rights_own(struct rights_search *search, const char *key, size_t record)
{
    if (key[0] != '\0') {
        json_object_set_new(search->owners, key, json_integer((json_int_t)record));
    }
}

struct rights_record *rights_add(struct rights_search *search, const char *kind, const char *id)
{
    struct rights_record record = {.id = arena_strdup(search->call->arena, id),
                                   .kind = arena_strdup(search->call->arena, kind),
                                   .ticket = "",
                                   .title = "",
                                   .name = "",
                                   .salutation = "",
                                   .author = "",
                                   .form = "",
                                   .station = ""};
    rights_own(search, id, rights_count(search));
    buf_append(&search->records, &record, sizeof record);
    return rights_at(search, rights_count(search) - 1);
}

/* Returns the request's current kind. Staff may have changed it since the filing, even to a
 * confidential one. */
static const char *find_request_kind(struct ledger_call *call, int64_t op, const json_t *body)
{
    struct query *query =
        db_query(store_db(call->store), "SELECT kind FROM request WHERE op = ?1", "i", op);
    const char *kind =
        LP(call, "%s", query_next(query) ? query_text(query, 0) : row_text(body, "request"));
    query_end(query);
    return kind;
}

/* Describes the record from its op's body, because a refused ticket has no other row. Returns the
 * station that holds the record, or "" if every station does. */
static const char *describe(struct ledger_call *call, struct rights_record *record,
                            const json_t *body, const char *station)
{
    struct session_ref ref;
    bool is_request = str_equal(record->kind, "request");
    bool is_booking =
        str_equal(record->kind, "booking") && session_id_parse(row_text(body, "session"), &ref);
    if (is_request || is_booking) {
        const char *id = is_request ? find_request_kind(call, record->op, body) : ref.bookable;
        record->is_confidential = retired_is_discreet(call->store, is_request, id);
        record->title =
            LP(call, "%s",
               text_in(retired_find_title(call->store, is_request, id, call->arena), call->lang));
    }
    if (is_booking) {
        const struct series *series = retired_find_bookable(call->store, ref.bookable, call->arena);
        record->at =
            db_int(store_db(call->store), record->at,
                   "SELECT " BOOKING_OWN_TIME " FROM booking b WHERE op = ?1", "i", record->op);
        return series != nullptr && series->station[0] != '\0' ? series->station : station;
    }
    if (str_equal(record->kind, "loan")) {
        const char *id = LP(call, "%s", row_text(body, "item"));
        const struct lendable *item = catalogue_find_lendable(call->catalogue, id);
        record->title = text_in(
            item != nullptr ? item->article.name
                            : retired_find_name(call->store, CONTENT_LENDABLE, id, id, call->arena),
            call->lang);
    }
    const char *named = row_text(body, "station");
    if (str_equal(record->kind, op_kind_word(OP_CARD))) {
        return "";
    }
    return named[0] != '\0' ? named : station;
}

static void read_name(struct ledger_call *call, struct rights_record *record)
{
    json_auto_t *opened = ledger_open(call, record->op);
    record->name = LP(call, "%s", row_text(opened, "name"));
    record->salutation = LP(call, "%s", row_text(opened, "address"));
    record->is_relayed = str_equal(row_text(opened, "notify"), "family");
}

#define RECORD_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(RECORD_COLUMN_ID, "lower(hex(o.id))")                                                    \
    NEXT(RECORD_COLUMN_KIND, "coalesce(t.kind, nullif(o.kind, 'resident'), 'former')")             \
    NEXT(RECORD_COLUMN_TICKET, "coalesce(t.number, '')")                                           \
    NEXT(RECORD_COLUMN_AT, "o.judged_at")                                                          \
    NEXT(RECORD_COLUMN_BODY, "o.body")                                                             \
    NEXT(RECORD_COLUMN_STATION, "coalesce(k.station, '')")                                         \
    NEXT(RECORD_COLUMN_IS_POSTED,                                                                  \
         "EXISTS (SELECT 1 FROM posting p WHERE p.source = t.number AND (p.is_removed = 0 OR"      \
         " instr(p.said, '_outcome') > 0))")
enum { COLUMNS_NUMBERED(RECORD_COLUMNS) };
#define SELECT_RECORD "SELECT " COLUMNS_SQL(RECORD_COLUMNS)

struct rights_record *rights_add_op(struct rights_search *search, int64_t op, const char *id)
{
    struct ledger_call *call = search->call;
    struct query *query = db_query(
        store_db(call->store),
        SELECT_RECORD " FROM op o LEFT JOIN ticket t ON t.op = o.n"
                      " LEFT JOIN kiosk k ON k.id = coalesce(t.kiosk, o.kiosk) WHERE o.n = ?1",
        "i", op);
    if (!query_next(query)) {
        /* The database has failed. The search will report that, so an empty record will do. */
        return rights_add(search, "", "");
    }
    struct rights_record *record =
        rights_add(search, query_text(query, RECORD_COLUMN_KIND),
                   id != nullptr ? id : query_text(query, RECORD_COLUMN_ID));
    record->op = op;
    record->ticket = LP(call, "%s", query_text(query, RECORD_COLUMN_TICKET));
    record->at = query_int(query, RECORD_COLUMN_AT);
    record->is_posted = query_int(query, RECORD_COLUMN_IS_POSTED) != 0;
    rights_own(search, record->ticket, rights_count(search) - 1);
    json_auto_t *body = json_loads(query_text(query, RECORD_COLUMN_BODY), 0, nullptr);
    const char *station = describe(call, record, body, query_text(query, RECORD_COLUMN_STATION));
    if (call->member->station[0] != '\0' && !str_equal(station, call->member->station)) {
        record->station = LP(call, "%s", station);
    }
    query_end(query);
    if (complaint_bars(call->store, call->member, record->ticket)) {
        record->is_confidential = true;
        /* A complaint that this manager may not read is left out, like another station's record. */
        record->station = "another manager's";
        return record;
    }
    read_name(call, record);
    return record;
}

/* ---- the register ---- */

bool rights_names_resident(const struct rights_search *search, const char *text)
{
    const char *person = search->subject->person;
    bool names = person[0] != '\0' && strstr(text, person) != nullptr;
    for (size_t i = 0; !names && i < search->former.n; i++) {
        names = strstr(text, search->former.all[i].duplicate) != nullptr;
    }
    return names;
}

/* Adds the duplicate entries that were merged into the resident. If one had another phone number,
 * the result is marked as shared, because nobody has checked who else uses that number. */
static void add_former(struct rights_search *search)
{
    struct ledger_call *call = search->call;
    char phone[PHONE_SIZE];
    search->former = merged_list(call->store, call->keys, search->subject->person, call->arena);
    for (size_t i = 0; i < search->former.n; i++) {
        rights_own(search, search->former.all[i].duplicate, 0);
        if (phone_dial(search->former.all[i].details.phone, phone) &&
            !str_equal(phone, search->found->phone)) {
            search->found->is_shared = true;
        }
    }
}

/* The alarms and requests that a resident's sensors caused are about that resident. */
static void add_sensors(struct rights_search *search)
{
    struct db *db = store_db(search->call->store);
    const char *person = search->subject->person;
    bool has_any = false;
    struct query *query = db_query(db,
                                   "SELECT id FROM sensor_device WHERE person = ?1 UNION ALL"
                                   " SELECT s.alarm FROM sensor_alarm s JOIN sensor_device d"
                                   " ON d.id = s.device WHERE d.person = ?1",
                                   "s", person);
    for (; query_next(query); has_any = true) {
        rights_own(search, query_text(query, 0), 0);
    }
    if (!has_any) {
        return;
    }
    query = db_query(db,
                     "SELECT r.op FROM request r CROSS JOIN op o ON o.n = r.op"
                     " WHERE o.kiosk = 'hub' AND o.body ->> 'sensor' IN"
                     " (SELECT id FROM sensor_device WHERE person = ?1) ORDER BY r.op",
                     "s", person);
    while (query_next(query)) {
        rights_add_op(search, query_int(query, 0), nullptr);
    }
}

/* Adds the searched resident's register entry to the results. Returns the phone number of the
 * resident's emergency contact, or "". */
static const char *add_resident(struct rights_search *search)
{
    struct ledger_call *call = search->call;
    struct person person;
    char phone[PHONE_SIZE];
    if (!people_find(call->store, search->subject->person, &person) ||
        erasure_bars_person(call->store, person.id)) {
        return "";
    }
    json_auto_t *opened = ledger_open(call, person.op);
    struct person_details details = person_details_take(opened, call->arena);
    search->found->name = details.name;
    search->found->phone = phone_dial(details.phone, phone) ? LP(call, "%s", phone) : "";
    search->sex = details.sex;
    search->household = LP(call, "%s", person.household);
    struct rights_record *record = rights_add(search, "resident", person.id);
    record->op = person.op;
    record->name = details.name;
    add_former(search);
    add_sensors(search);
    return details.contact_phone;
}

struct neighbours {
    struct rights_search *search;
    struct buf listed;
};

static bool is_number(const char *typed, const char *dialled)
{
    char phone[PHONE_SIZE];
    return dialled[0] != '\0' && phone_dial(typed, phone) && str_equal(phone, dialled);
}

static void meet_resident(void *ctx, const struct person *person,
                          const struct person_details *details)
{
    struct neighbours *neighbours = ctx;
    struct rights_search *search = neighbours->search;
    struct ledger_call *call = search->call;
    if (details == nullptr || str_equal(person->id, search->subject->person)) {
        return;
    }
    bool has_phone = is_number(details->phone, search->found->phone);
    bool is_contact = is_number(details->contact_phone, search->found->phone);
    bool has_name =
        search->subject->name[0] != '\0' && person_name_equal(details->name, search->subject->name);
    if (has_phone || is_contact || str_equal(person->household, search->household)) {
        search->found->is_shared = search->found->is_shared || search->found->phone[0] != '\0';
    }
    const char *own = call->member->station;
    if ((has_phone || is_contact || has_name) &&
        (own[0] == '\0' || str_equal(own, person->station))) {
        struct rights_resident one = {LP(call, "%s", person->id), LP(call, "%s", details->name),
                                      !has_phone && !has_name};
        buf_append(&neighbours->listed, &one, sizeof one);
    }
}

static void find_neighbours(struct rights_search *search)
{
    struct ledger_call *call = search->call;
    struct rights_found *found = search->found;
    struct neighbours neighbours = {.search = search};
    for (size_t i = 0; i < call->catalogue->stations_len; i++) {
        struct people_filter filter = {.station = call->catalogue->stations[i].id,
                                       .has_ended = true};
        people_each(call->store, call->keys, &filter, meet_resident, &neighbours);
    }
    found->residents_len = neighbours.listed.len / sizeof *found->residents;
    found->residents = arena_array(call->arena, found->residents_len, sizeof *found->residents);
    if (found->residents_len > 0) {
        memcpy(found->residents, neighbours.listed.data, neighbours.listed.len);
    }
    buf_fini(&neighbours.listed);
}

/* ---- whose they are ---- */

static const char *find_sex(const struct rights_record *record)
{
    if (phrase_is(record->salutation, MSG_CONTACT_MR)) {
        return "m";
    }
    return phrase_is(record->salutation, MSG_CONTACT_MS) ? "f" : "";
}

/* Returns whether the record's name and sex could be the person's. The match is loose, because
 * visitors often give only a surname or no name. */
static bool may_be(const struct rights_record *record, const char *name, const char *sex)
{
    const char *own = find_sex(record);
    return person_name_starts(name, record->name) &&
           (own[0] == '\0' || sex[0] == '\0' || str_equal(own, sex));
}

/* Decides which of the found records are the person's. Confidential records are ignored in this, or
 * the check marks on the other records would reveal them. */
static void judge_owners(struct rights_search *search)
{
    struct rights_found *found = search->found;
    bool is_resident = search->subject->person[0] != '\0';
    const char *name = found->name, *sex = search->sex;
    for (size_t i = 0; !is_resident && i < rights_count(search); i++) {
        const struct rights_record *record = rights_at(search, i);
        if (record->is_by_phone && !record->is_confidential) {
            name = strlen(record->name) > strlen(name) ? record->name : name;
            sex = sex[0] == '\0' ? find_sex(record) : sex;
        }
    }
    for (size_t i = 0; i < rights_count(search); i++) {
        const struct rights_record *record = rights_at(search, i);
        if (record->is_by_phone && !record->is_confidential &&
            (record->is_relayed || !may_be(record, name, sex))) {
            found->is_shared = true;
        }
    }
    for (size_t i = 0; i < rights_count(search); i++) {
        struct rights_record *record = rights_at(search, i);
        if (!record->is_by_phone) {
            continue;
        }
        bool is_named = is_resident && (person_name_equal(record->name, name) ||
                                        merged_has_name(search->former, record->name));
        if (!is_named && !may_be(record, name, sex)) {
            record->whose = is_resident ? WHOSE_OTHERS : WHOSE_UNSURE;
        } else {
            record->whose = is_named || !found->is_shared ? WHOSE_THEIRS : WHOSE_UNSURE;
        }
    }
}

/* ---- all of them ---- */

static int by_latest(const void *one, const void *other)
{
    const struct rights_record *a = one, *b = other;
    int rank = (int)str_equal(b->kind, "resident") - (int)str_equal(a->kind, "resident");
    if (rank != 0) {
        return rank;
    }
    if (a->at != b->at) {
        return a->at < b->at ? 1 : -1;
    }
    return strcmp(a->id, b->id);
}

static const char *name_other_stations(const struct rights_search *search)
{
    struct ledger_call *call = search->call;
    const struct catalogue *catalogue = call->catalogue;
    const char **names = arena_array(call->arena, catalogue->stations_len, sizeof *names);
    size_t n = 0;
    for (size_t s = 0; s < catalogue->stations_len; s++) {
        for (size_t i = 0; i < rights_count(search); i++) {
            const struct rights_record *record = rights_at(search, i);
            if (str_equal(record->station, catalogue->stations[s].id) && record->is_by_phone &&
                !record->is_confidential && record->whose != WHOSE_OTHERS && record->op != 0) {
                names[n++] = text_in(catalogue->stations[s].name, call->lang);
                break;
            }
        }
    }
    return text_join(call->arena, call->lang, names, n);
}

static void hand_out_records(struct rights_search *search)
{
    struct ledger_call *call = search->call;
    struct rights_found *found = search->found;
    found->records = arena_array(call->arena, rights_count(search), sizeof *found->records);
    for (size_t i = 0; i < rights_count(search); i++) {
        struct rights_record record = *rights_at(search, i);
        bool is_resident = str_equal(record.kind, "resident");
        bool is_empty = record.envelopes_len == 0 && !is_resident && record.form[0] == '\0' &&
                        !rights_has_texts(call->store, record.op);
        if (record.station[0] != '\0' || is_empty) {
            continue;
        }
        record.fate = rights_fate_find(call->store, record.op, is_resident ? record.id : "",
                                       call->now, nullptr);
        record.devices_len =
            is_resident ? rights_list_devices(call, record.id, &record.devices) : 0;
        record.is_chosen = record.whose == WHOSE_THEIRS && !record.is_confidential;
        found->records[found->n++] = record;
    }
    qsort(found->records, found->n, sizeof *found->records, by_latest);
    found->elsewhere = name_other_stations(search);
}

enum status rights_find(struct ledger_call *call, const struct contact_cost *cost,
                        const struct rights_subject *subject, struct rights_found *out)
{
    struct db *db = store_db(call->store);
    int64_t failures = db_failures(db);
    *out = (struct rights_found){.name = subject->name, .phone = subject->phone, .elsewhere = ""};
    if (subject->ticket[0] != '\0' && complaint_bars(call->store, call->member, subject->ticket)) {
        /* Finds nothing for a complaint that this member may not read, because its phone number
         * would lead to the complainant's other records. */
        return db_status(db);
    }
    struct rights_search search = {call, subject, out, "", "", .owners = json_object()};
    const char *relative = add_resident(&search);
    int64_t asked = db_int(db, 0, "SELECT op FROM ticket WHERE number = ?1 ORDER BY op LIMIT 1",
                           "s", subject->ticket);
    if (asked != 0) {
        rights_add_op(&search, asked, nullptr);
    }
    enum status status = rights_find_envelopes(&search, cost, relative);
    rights_find_drafts(&search);
    find_neighbours(&search);
    judge_owners(&search);
    hand_out_records(&search);
    buf_fini(&search.records);
    json_decref(search.owners);
    if (status != OK) {
        return status;
    }
    return db_failures(db) != failures ? ERR_IO : db_status(db);
}
