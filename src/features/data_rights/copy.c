#include "features/data_rights/copy.h"

#include <string.h>

#include <jansson.h>

#include "base/base64.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/passed_words.h"
#include "core/i18n/say.h"
#include "core/staff/access.h"
#include "core/staff/member.h"
#include "core/staff/standing.h"
#include "core/store/body.h"
#include "core/store/early_move.h"
#include "core/store/envelopes/typed.h"
#include "core/store/internal.h"
#include "core/store/records/event_kind.h"
#include "features/api_keys/api_key.h"
#include "features/booking/slip_dates.h"
#include "features/care/move.h"
#include "features/care/page.h"
#include "features/contacts/correcting_merge.h"
#include "features/jobs/job.h"
#include "features/lending/loan_item.h"
#include "features/matching/content.h"
#include "features/requests/additions.h"
#include "features/requests/answers.h"
#include "features/residents/details.h"
#include "features/roster/pages.h"
#include "features/sensors/device.h"
#include "lib/db/columns.h"

struct copying {
    struct ledger_call *call;
    const struct rights_record *record;
    const struct care_plan *plan; /* the care plan of the resident's station, or NULL */
    /* for each of the record's envelopes: whether the copy has it already */
    bool *is_shown;
    struct buf lines;
};

static void add_medium(struct copying *copying, enum rights_medium medium, const char *label,
                       const char *text)
{
    struct arena *arena = copying->call->arena;
    if (text != nullptr && text[0] != '\0') {
        struct rights_line line = {medium, arena_strdup(arena, label), arena_strdup(arena, text)};
        buf_append(&copying->lines, &line, sizeof line);
    }
}

static void add(struct copying *copying, const char *label, const char *text)
{
    add_medium(copying, MEDIUM_TEXT, label, text);
}

static const char *say_time(struct ledger_call *call, instant at)
{
    return LP(call, "%s %s", text_date_year(call->arena, call->lang, at),
              text_clock(call->arena, at));
}

static const char *say_word(const struct copying *copying, const char *group, const char *word)
{
    const char *words = text_word(copying->call->lang, group, word);
    return words != nullptr ? words : word;
}

/* ---- envelopes ---- */

static const char *say_text(const struct copying *copying, const char *key, const char *text)
{
    const struct text *finding =
        str_equal(key, "ability") || str_equal(key, "needs")
            ? care_move_name_finding(copying->call->catalogue, copying->plan, text)
            : nullptr;
    if (finding != nullptr) {
        return text_in(*finding, copying->call->lang);
    }
    return str_equal(key, "notify") ? say_word(copying, "notify_staff", text) : text;
}

/* The recursion is bounded, because jansson limits the depth of JSON. */
// NOLINTNEXTLINE(misc-no-recursion)
static void add_member(struct copying *copying, const char *key, json_t *value)
{
    struct ledger_call *call = copying->call;
    const char *label = say_word(copying, "rights_field", key), *name = nullptr;
    json_t *inner = nullptr;
    if (json_is_string(value)) {
        add(copying, label, say_text(copying, key, json_string_value(value)));
    } else if (json_is_integer(value)) {
        add(copying, label, LN(call, json_integer_value(value)));
    } else if (json_is_boolean(value)) {
        add(copying, label, json_is_true(value) ? "✓" : "✗");
    } else if (json_object_get(value, "zh") != nullptr) {
        bool has_english = call->lang == LANG_EN && row_text(value, "en")[0] != '\0';
        add(copying, label, row_text(value, has_english ? "en" : "zh"));
    } else {
        for (size_t i = 0; i < json_array_size(value); i++) {
            add_member(copying, key, json_array_get(value, i));
        }
        json_object_foreach(value, name, inner)
        {
            add_member(copying, str_equal(key, "texts") ? "words" : name, inner);
        }
    }
}

static void add_answers(struct copying *copying, const json_t *said)
{
    struct ledger_call *call = copying->call;
    json_auto_t *pairs = answers_read(call->store, copying->record->ticket, said, call->lang);
    for (size_t i = 0; i < json_array_size(pairs); i++) {
        const json_t *pair = json_array_get(pairs, i), *answer = json_array_get(pair, 1);
        add(copying, json_string_value(json_array_get(pair, 0)),
            json_is_string(answer) ? json_string_value(answer)
                                   : say(call, MSG_COUNTER_SPOKEN, row_int(answer, "note_s")));
    }
}

/* Adds the resident's details to the copy, and removes them from the decrypted envelope. */
static void add_details(struct copying *copying, json_t *opened)
{
    struct ledger_call *call = copying->call;
    struct person_details details = person_details_take(opened, call->arena);
    for (int i = 0; i < DETAILS; i++) {
        add(copying, detail_label((enum detail)i, call->lang),
            detail_words(&details, (enum detail)i, call->catalogue, call->lang, call->arena));
        json_object_del(opened, detail_word((enum detail)i));
    }
}

/* Adds the values that the person has since corrected, because those are still stored. */
static void add_former(struct copying *copying, json_t *all)
{
    const char *op = nullptr;
    json_t *former = nullptr;
    json_object_foreach(all, op, former)
    {
        if (json_object_get(former, "phone") != nullptr) {
            add_member(copying, "phone", json_object_get(former, "phone"));
        }
        add_answers(copying, former);
    }
}

static void add_members(struct copying *copying, json_t *opened, const char *kind)
{
    static const char base64[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=";
    const char *key = nullptr;
    json_t *value = nullptr;
    if (str_equal(kind, op_kind_word(OP_RESIDENT))) {
        add_details(copying, opened);
    } else if (str_equal(kind, op_kind_word(OP_CARE_MOVE))) {
        /* Here "address" is the resident's new home. In other envelopes the key means the form of
         * address, such as Mr. */
        add(copying, say(copying->call, MSG_MOVE_NEW_ADDRESS), row_text(opened, "address"));
        json_object_del(opened, "address");
    } else if (str_equal(kind, op_kind_word(OP_WARDEN_REPORT))) {
        /* The member "finding" of a building rep's report is left out of the copy, because the
         * report's text already begins with it. */
        json_object_del(opened, "finding");
    }
    json_object_foreach(opened, key, value)
    {
        const char *text = json_is_string(value) ? json_string_value(value) : "";
        /* A value that begins with "T2dnU" is a voice recording, because every Ogg file begins like
         * this in base64. */
        if (str_starts(text, "T2dnU") && text[strspn(text, base64)] == '\0') {
            add_medium(copying, MEDIUM_OGG, say(copying->call, MSG_RIGHTS_VOICE), text);
        } else if (str_equal(key, NOTE_DRAFT_MEMBER)) {
            add_medium(copying, MEDIUM_DRAFT, say(copying->call, MSG_RIGHTS_FIELD_NOTE_DRAFT),
                       text);
        } else if (str_equal(key, CORRECTING_FORMER)) {
            add_former(copying, value);
        } else if (!str_equal(key, "fields") && !str_equal(key, "shown") &&
                   !str_starts(key, "card") && !str_equal(key, "fill")) {
            add_member(copying, key, value);
        }
    }
    add_answers(copying, opened);
}

static const char *say_kind(const struct copying *copying, const char *kind)
{
    enum lang lang = copying->call->lang;
    const char *words = text_word(lang, "rights_kind",
                                  str_equal(kind, op_kind_word(OP_RESIDENT)) ? "former" : kind);
    words = words != nullptr ? words : text_word(lang, "requests_step", kind);
    return words != nullptr ? words : text_get(lang, MSG_RIGHTS_KIND_OTHER);
}

static void add_envelope(struct copying *copying, int64_t op, bool has_heading)
{
    struct ledger_call *call = copying->call;
    struct query *query = db_query(store_db(call->store),
                                   "SELECT e.box, o.kind, o.judged_at FROM envelope e"
                                   " JOIN op o ON o.n = e.op WHERE e.op = ?1 AND e.box IS NOT NULL",
                                   "i", op);
    if (!query_next(query)) {
        return;
    }
    char *plain = nullptr;
    size_t box_len = 0, len = 0;
    const unsigned char *box = query_blob(query, 0, &box_len);
    bool is_open = personal_open(call->keys, call->arena, box, box_len, &plain, &len) == OK;
    const char *kind = LP(call, "%s", query_text(query, 1));
    if (has_heading) {
        add(copying, say_time(call, query_int(query, 2)), say_kind(copying, kind));
    }
    query_end(query);
    json_auto_t *opened = is_open ? json_loadb(plain, len, 0, nullptr) : nullptr;
    if (opened != nullptr) {
        add_members(copying, opened, kind);
    } else if (is_open && len > 2 && memcmp(plain, "\xff\xd8", 2) == 0) {
        SCOPED_SECRET_BUF text = {};
        buf_reserve(&text, base64_len(len));
        base64_put(plain, len, &text);
        add_medium(copying, MEDIUM_JPEG, say(call, MSG_RIGHTS_KIND_PHOTO), text.data);
    } else {
        add(copying, say_kind(copying, kind), say(call, MSG_RIGHTS_UNREADABLE));
    }
}

/* Adds the op's envelope if it is one of the record's and has not been added. */
static void add_envelope_of(struct copying *copying, int64_t op, bool has_heading)
{
    for (size_t i = 0; i < copying->record->envelopes_len; i++) {
        if (copying->record->envelopes[i] == op && !copying->is_shown[i]) {
            copying->is_shown[i] = true;
            add_envelope(copying, op, has_heading);
        }
    }
}

/* ---- what is stored beside the envelopes ---- */

/* Returns the partner's name. A partner that was removed from the content keeps the name under
 * which it had the job. */
static const char *name_partner(const struct copying *copying, const char *id)
{
    struct ledger_call *call = copying->call;
    const struct partner *partner = catalogue_find_partner(call->catalogue, id);
    struct query *query = db_query(store_db(call->store),
                                   "SELECT name, name_en FROM job WHERE ticket = ?1 AND party = ?2"
                                   " ORDER BY op DESC LIMIT 1",
                                   "ss", copying->record->ticket, id);
    struct text name = {id, id};
    if (query_next(query)) {
        name = (struct text){query_text(query, 0), query_text(query, 1)};
    } else if (partner != nullptr) {
        name = partner->name;
    }
    const char *words = LP(call, "%s", text_in(name, call->lang));
    query_end(query);
    return words;
}

static void add_consent(struct copying *copying, instant at, const char *reader, bool is_agreed)
{
    struct ledger_call *call = copying->call;
    struct api_key *keys = nullptr;
    const char *name = str_starts(reader, JOB_READER)
                           ? name_partner(copying, reader + strlen(JOB_READER))
                           : reader;
    for (size_t i = 0, n = api_key_list(call->store, call->arena, &keys); i < n; i++) {
        name = str_equal(keys[i].reader, reader) ? keys[i].name : name;
    }
    add(copying, say_time(call, at),
        LP(call, "%s · %s", say(call, MSG_SHARING_REVIEW),
           say(call, is_agreed ? MSG_SHARING_REVIEW_YES : MSG_SHARING_REVIEW_NO, name)));
}

/* Adds to the copy every yes or no that the person gave on whether an outside party may read the
 * request, including those that were later changed or whose party no longer exists. */
static void add_consents(struct copying *copying, json_t *filing)
{
    const char *reader = nullptr;
    json_t *answer = nullptr;
    json_object_foreach(json_object_get(filing, "readers"), reader, answer)
    {
        add_consent(copying, copying->record->at, reader, json_integer_value(answer) == 1);
    }
    struct query *query =
        db_query(store_db(copying->call->store),
                 "SELECT at, reader, is_agreed FROM consent WHERE ticket = ?1 ORDER BY op", "s",
                 copying->record->ticket);
    while (query_next(query)) {
        add_consent(copying, query_int(query, 0), query_text(query, 1), query_int(query, 2) != 0);
    }
}

static void add_ticket(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    const struct rights_record *record = copying->record;
    char shown[NUMBER_SHOWN_SIZE];
    number_show(slip_dates_find_number(call->store, record->ticket, call->arena), shown);
    add(copying, say(call, MSG_RIGHTS_TICKET), shown);
    struct query *query =
        db_query(store_db(call->store),
                 "SELECT '', '', " REQUEST_BODY ", 0 FROM request r JOIN op o ON o.n = r.op"
                 " WHERE r.op = ?1 UNION ALL SELECT 'booking', " BOOKING_SHOWN_WORD
                 ", '', ends_at FROM booking b"
                 " WHERE op = ?1 UNION ALL SELECT 'resident_loan', " LOAN_SHOWN_WORD
                 ", '', 0 FROM loan l WHERE op = ?1",
                 "i", record->op);
    while (query_next(query)) {
        json_auto_t *body = json_loads(query_text(query, 2), 0, nullptr);
        struct request_standing standing = {};
        request_stands(call->store, record->ticket, &standing);
        const char *group = query_text(query, 0), *state;
        if (group[0] == '\0') {
            state = request_say(call->lang, &standing.status, TOLD_RESIDENT);
        } else if (str_equal(group, "booking")) {
            state = booking_say(call->lang, booking_status_at(query_text(query, 1), false,
                                                              query_int(query, 3), call->now));
        } else {
            state = say_word(copying, group, query_text(query, 1));
        }
        add(copying, say(call, MSG_RIGHTS_STATE), state);
        add_answers(copying, body);
        add_consents(copying, body);
    }
}

static void add_events(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct query *query =
        db_query(store_db(call->store),
                 "SELECT at, kind, note, turn FROM ticket_event WHERE ticket = ?1 ORDER BY turn",
                 "s", copying->record->ticket);
    while (query_next(query)) {
        const char *step =
            text_word(call->lang, "event",
                      event_kind_find(call->store, query_int(query, 3), query_text(query, 1)));
        /* Only unencrypted text is added here. Encrypted text is added later, with its envelope. */
        struct typed_text plain =
            typed_read(call->store, nullptr, query_text(query, 2), call->arena);
        add(copying, say_time(call, query_int(query, 0)),
            care_join(call, step != nullptr ? step : say_kind(copying, query_text(query, 1)),
                      text_said(call->lang, plain.text)));
        add_envelope_of(copying, query_int(query, 3) / TURN_STEP, false);
    }
    query = db_query(store_db(call->store),
                     "SELECT created_at, template, state FROM notification WHERE envelope_op = ?1"
                     " ORDER BY id",
                     "i", copying->record->op);
    while (query_next(query)) {
        add(copying, say_time(call, query_int(query, 0)),
            LP(call, "%s · %s · %s", say(call, MSG_RIGHTS_MESSAGE),
               say_word(copying, "message_template", query_text(query, 1)),
               say_word(copying, "message_state", query_text(query, 2))));
    }
}

static void add_entries_of_lists(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct db *db = store_db(call->store);
    struct query *query =
        db_query(db, "SELECT what, employer, place, pay FROM offer WHERE contact = ?1 ORDER BY id",
                 "i", copying->record->op);
    while (query_next(query)) {
        const char *words = "";
        for (int i = 0; i < 4; i++) {
            words = care_join(call, words, query_text(query, i));
        }
        add(copying, say(call, MSG_RIGHTS_KIND_OFFER_ENTER), words);
    }
    query =
        db_query(db, "SELECT day, minutes FROM volunteer_hours WHERE volunteer = ?1 ORDER BY 1, 2",
                 "s", copying->record->id);
    while (query_next(query)) {
        instant day = instant_of_day((day_number)query_int(query, 0), 0);
        add(copying, text_date_year(call->arena, call->lang, day),
            say(call, MSG_RIGHTS_MINUTES, query_int(query, 1)));
    }
}

static void add_post(struct copying *copying, const struct roster *roster, const json_t *notes)
{
    struct ledger_call *call = copying->call;
    struct roster_view view = {.call = call, .roster = roster};
    add(copying, say(call, MSG_ROSTER_POST),
        roster_term_name(&view, roster->posts, row_text(notes, "post")));
    add(copying, say(call, MSG_ROSTER_PLACE), roster_place_name(&view, notes));
    add(copying, say(call, MSG_ROSTER_BACKGROUND),
        roster_term_name(&view, roster->backgrounds, row_text(notes, "background")));
    add(copying, say(call, MSG_ROSTER_WAY), roster_way_name(&view, row_text(notes, "way")));
    for (size_t i = 0; i < roster->abilities.n; i++) {
        const struct roster_term *one = &roster->abilities.at[i];
        if (json_object_get(json_object_get(notes, "abilities"), one->id) != nullptr) {
            add(copying, say(call, MSG_ROSTER_CAN), text_in(one->name, call->lang));
        }
    }
    for (size_t i = 0; i < roster->courses.n; i++) {
        const struct roster_term *one = &roster->courses.at[i];
        day_number day =
            roster_days_last(json_object_get(json_object_get(notes, "courses"), one->id));
        add(copying, text_in(one->name, call->lang), day != 0 ? roster_day_name(&view, day) : "");
    }
}

static void add_team_entry(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    const struct roster *roster = catalogue_find_roster(call->catalogue, call->station);
    struct roster_card card = {};
    if (roster != nullptr && roster_card_read(call->store, copying->record->id, &card)) {
        add_post(copying, roster, card.notes);
    }
    json_decref(card.notes);
}

#define ENTRY_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(ENTRY_COLUMN_DAY, "day")                                                                 \
    NEXT(ENTRY_COLUMN_WAY, "way")                                                                  \
    NEXT(ENTRY_COLUMN_RESULT, "result")                                                            \
    NEXT(ENTRY_COLUMN_UNDONE, "undone")                                                            \
    NEXT(ENTRY_COLUMN_OP, "op")
enum { COLUMNS_NUMBERED(ENTRY_COLUMNS) };
#define SELECT_ENTRIES "SELECT " COLUMNS_SQL(ENTRY_COLUMNS)

static void add_care(struct copying *copying, const struct care_file *file)
{
    struct ledger_call *call = copying->call;
    struct db *db = store_db(call->store);
    add(copying, say(call, MSG_CARE_FILES), say_time(call, file->opened_at));
    add(copying, say(call, MSG_CARE_ESCAPE),
        say(call, file->is_carried ? MSG_CARE_CARRIED : MSG_CARE_CALLED));
    add_envelope_of(copying, file->sealed, false);
    struct query *query = db_query(
        db, "SELECT kind FROM care_rhythm WHERE person = ?1 ORDER BY kind", "s", file->person.id);
    while (query_next(query)) {
        const struct care_kind *kind = care_find_kind(copying->plan, query_text(query, 0));
        add(copying, say(call, MSG_ADMIN_PAGE_CARE),
            kind != nullptr ? text_in(kind->name, call->lang) : query_text(query, 0));
    }
    query = db_query(db,
                     SELECT_ENTRIES " FROM care_entry WHERE person = ?1"
                                    " ORDER BY day, at, turn",
                     "s", file->person.id);
    while (query_next(query)) {
        instant day = instant_of_day((day_number)query_int(query, ENTRY_COLUMN_DAY), 0);
        add(copying, text_date_year(call->arena, call->lang, day),
            LP(call, "%s · %s %s",
               say_word(copying, "care_way", query_text(query, ENTRY_COLUMN_WAY)),
               say_word(copying, "care_result", query_text(query, ENTRY_COLUMN_RESULT)),
               query_text(query, ENTRY_COLUMN_UNDONE)[0] != '\0' ? say(call, MSG_RIGHTS_UNDONE)
                                                                 : ""));
        /* The notes of an undone entry are left out, because they may be about somebody else. */
        if (query_text(query, ENTRY_COLUMN_UNDONE)[0] == '\0') {
            add_envelope_of(copying, query_int(query, ENTRY_COLUMN_OP), false);
        }
    }
}

static void add_moves(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct query *query = db_query(store_db(call->store),
                                   "SELECT asked_at, origin, station, consent FROM care_move"
                                   " WHERE person = ?1 OR new_person = ?1 ORDER BY op",
                                   "s", copying->record->id);
    while (query_next(query)) {
        add(copying, say(call, MSG_MOVE_ASKED),
            LP(call, "%s · %s → %s · %s", say_time(call, query_int(query, 0)),
               care_move_name_station(call->catalogue, query_text(query, 1), call->lang),
               care_move_name_station(call->catalogue, query_text(query, 2), call->lang),
               say(call, MSG_CARE_AGREED_BY,
                   say_word(copying, "care_consent", query_text(query, 3)))));
    }
}

static void add_wardens(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct member warden;
    struct query *query = db_query(
        store_db(call->store), "SELECT member FROM warden_elder WHERE person = ?1 ORDER BY member",
        "s", copying->record->id);
    while (query_next(query)) {
        if (member_find_any(call->store, query_text(query, 0), &warden)) {
            add(copying, say_word(copying, "counter_role", member_role_word(warden.role)),
                warden.name);
        }
    }
}

static void add_sensors(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct sensor_device device;
    struct query *query =
        db_query(store_db(call->store),
                 "SELECT id, 0 FROM sensor_device WHERE person = ?1 UNION SELECT d.id, s.at"
                 " FROM sensor_alarm s JOIN sensor_device d ON d.id = s.device WHERE d.person = ?1"
                 " ORDER BY 1, 2",
                 "s", copying->record->id);
    while (query_next(query)) {
        if (query_int(query, 1) != 0) {
            add(copying, say_time(call, query_int(query, 1)), say(call, MSG_RIGHTS_SENSOR_ALARM));
        } else if (sensor_device_find(call->store, query_text(query, 0), &device)) {
            add(copying, say(call, MSG_RIGHTS_SENSOR),
                LP(call, "%s · %s · %s – %s",
                   sensor_device_type_name(call->catalogue, &device, call->lang), device.code,
                   say_time(call, device.attached_at),
                   device.detached_at != 0 ? say_time(call, device.detached_at) : ""));
            add(copying, say(call, MSG_RIGHTS_SIGN_OF_LIFE),
                device.life_at != 0 ? say_time(call, device.life_at) : "");
        }
    }
}

static void add_resident(struct copying *copying)
{
    struct ledger_call *call = copying->call;
    struct care_file file;
    bool has_file = care_file_find(call->store, copying->record->id, &file);
    const struct person *person = &file.person;
    copying->plan = catalogue_find_care(call->catalogue, person->station);
    add(copying, say(call, MSG_PEOPLE_ADDRESS),
        people_building_words(call->catalogue, call->lang, person->estate, person->building,
                              call->arena));
    add(copying, say(call, MSG_RESIDENT_NUMBER), LN(call, person->number));
    add(copying, say(call, MSG_RIGHTS_STATE), people_say_state(call->store, person, call->lang));
    if (has_file) {
        add_care(copying, &file);
        add_moves(copying);
        add_wardens(copying);
    }
    add_sensors(copying);
}

size_t rights_copy_record(struct ledger_call *call, const struct rights_record *record,
                          struct rights_line **out)
{
    struct copying copying = {call, record,
                              .is_shown = arena_array(call->arena, record->envelopes_len, 1)};
    bool is_resident = str_equal(record->kind, "resident");
    if (!is_resident) {
        add(&copying, say(call, MSG_RESIDENT_DATE), say_time(call, record->at));
    }
    add_envelope_of(&copying, record->op, false);
    if (is_resident) {
        add_resident(&copying);
    } else if (record->op != 0) {
        add_entries_of_lists(&copying);
        add_team_entry(&copying);
    }
    if (record->ticket[0] != '\0') {
        add_ticket(&copying);
        add_events(&copying);
    }
    for (size_t i = 0; i < record->envelopes_len; i++) {
        add_envelope_of(&copying, record->envelopes[i], true);
    }
    size_t n = copying.lines.len / sizeof **out;
    *out = arena_array(call->arena, n, sizeof **out);
    if (n > 0) {
        memcpy(*out, copying.lines.data, copying.lines.len);
    }
    buf_fini(&copying.lines);
    return n;
}

const char *rights_copy_heading(struct ledger_call *call)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    return say(call, MSG_RIGHTS_COPY_LINE,
               station != nullptr ? text_in(station->name, call->lang) : call->station,
               say_time(call, call->now));
}

/* ---- the record of a copy ---- */

static void put_reading(const struct ledger_call *call, const char *path,
                        struct access_shown *shown, struct buf *out)
{
    struct access access;
    access_describe_reading(call->member->id, call->station, path, shown, &access);
    buf_append(out, access.body, strlen(access.body) + 1);
    *shown = (struct access_shown){.n = 0};
}

void rights_put_readings(const struct ledger_call *call, const struct rights_found *found,
                         struct buf *out)
{
    struct access_shown shown = {.n = 0};
    for (const struct rights_record *one = found->records; one < found->records + found->n; one++) {
        if (!one->is_chosen) {
            continue;
        }
        access_add_shown(&shown, one->ticket[0] != '\0' ? one->ticket : one->id);
        if (str_equal(one->kind, "resident")) {
            put_reading(call, LP(call, "copy/%s", one->id), &shown, out);
        } else if (shown.n == ACCESS_SHOWN_MAX) {
            put_reading(call, "copy", &shown, out);
        }
    }
    if (shown.n > 0) {
        put_reading(call, "copy", &shown, out);
    }
}

enum status rights_record_readings(struct store *store, const struct buf *readings)
{
    enum status status = OK;
    for (size_t at = 0; at < readings->len && status == OK; at += strlen(readings->data + at) + 1) {
        struct access access = {.kind = OP_READ};
        (void)str_copy(access.body, sizeof access.body, readings->data + at);
        status = access_record(store, &access);
    }
    return status;
}
