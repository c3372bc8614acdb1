#include "service/public/job_sheet.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/inferred.h"
#include "core/domain/calendar.h"
#include "core/domain/request_sql.h"
#include "core/fleet/safekeeping.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/i18n/titled_name.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/requests/answers.h"

constexpr int TAIL_LEN = 3;
constexpr int HALF_HOUR_S = 30 * MINUTE_S;
constexpr int NOON_S = 12 * HOUR_S;
constexpr int EVENING_S = 18 * HOUR_S;

/* ---- the filing ---- */

static json_t *load_filing(struct store *store, const char *ticket)
{
    struct query *row = db_query(store->db,
                                 "SELECT " REQUEST_BODY
                                 " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", ticket);
    json_t *body = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    return body;
}

/* Decrypts the request's personal data. Returns NULL if there is none, or if it is erased. */
static json_t *open_personal(const struct job_reader *reader, const char *ticket)
{
    int64_t op =
        db_int(reader->store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket);
    return envelope_open(reader->store, reader->keys, op, nullptr);
}

static const json_t *find_value(const json_t *part, const char *id)
{
    return json_object_get(json_object_get(part, "fields"), id);
}

/* ---- answers ---- */

#define WORDS(reader)                                                                              \
    (&(struct answer_reader){store_catalogue((reader)->store), (reader)->lang, (reader)->arena})

static bool is_released(const json_t *filing, const struct field *place)
{
    return place->class == FIELD_CLASS_OPEN ||
           (place->class == FIELD_CLASS_STAFF && row_int(filing, "picked") != 0);
}

/* Adds the place to the job's sheet. Of a personal place that staff have released, it includes only
 * the parts chosen from lists, and never typed words or a room. */
static void add_place(const struct job_reader *reader, const char *ticket, const json_t *filing,
                      const struct field *field, struct job_sheet *sheet)
{
    json_auto_t *personal =
        find_value(filing, field->id) == nullptr ? open_personal(reader, ticket) : nullptr;
    const json_t *typed =
        answers_place_is_typed(field, personal) ? find_value(personal, field->id) : nullptr;
    bool is_chosen = personal == nullptr ? find_value(filing, field->id) != nullptr
                                         : row_int(typed, "building") != 0 ||
                                               row_text(typed, "landmark")[0] != '\0' ||
                                               row_text(typed, "point")[0] != '\0';
    bool is_exact = is_chosen && is_released(filing, field);
    sheet->place = answers_say_place(WORDS(reader), field, filing, personal,
                                     is_exact ? PLACE_SHOWS_CHOSEN : PLACE_SHOWS_AREA);
    sheet->lacks_place = sheet->place[0] == '\0';
    sheet->is_vague = field->class != FIELD_CLASS_PERSONAL && !is_exact;
}

static void add_answers(const struct job_reader *reader, const char *ticket, const json_t *filing,
                        const struct request_kind *kind, struct job_sheet *sheet)
{
    sheet->answers = arena_array(reader->arena, kind->fields_len + 1, sizeof *sheet->answers);
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        if (field->kind == FIELD_PLACE && sheet->place[0] == '\0') {
            add_place(reader, ticket, filing, field, sheet);
        }
        bool is_fixed = field->class == FIELD_CLASS_OPEN && field->kind != FIELD_TEXT &&
                        field->kind != FIELD_PLACE;
        const char *answer = is_fixed ? answers_say_chosen(WORDS(reader), field, filing) : "";
        if (answer[0] != '\0') {
            sheet->answers[sheet->answers_len++] =
                (struct job_answer){text_in(field->label, reader->lang), answer};
        }
    }
}

/* Reads the job's details. The answers are read by the form that was filed, even if staff have
 * changed the request's kind since. */
struct job_sheet job_sheet_read(const struct job_reader *reader, const struct job *job)
{
    struct store *store = reader->store;
    json_auto_t *filing = load_filing(store, job->ticket);
    const char *form = row_text(filing, "request"), *spot = row_text(filing, "spot");
    struct job_sheet sheet = {
        .kind = text_in(retired_find_title(store, true, job->kind, reader->arena), reader->lang),
        .party = text_in(job->name, reader->lang),
        .tail = job->ticket + strlen(job->ticket) - TAIL_LEN,
        .place = answers_name_amenity(WORDS(reader), spot)};
    if (!retired_is_discreet(store, true, form)) {
        add_answers(reader, job->ticket, filing, retired_find_request(store, form, reader->arena),
                    &sheet);
    }
    return sheet;
}

/* ---- when the party comes ---- */

/* Adds a time that the resident chose to the list, and returns the list's new length. `value` is a
 * day, which may end in ".am" or ".pm". */
static size_t add_wish(const struct job_reader *reader, const char *value, struct job_time *out,
                       size_t n)
{
    struct date date;
    size_t len = value != nullptr ? strcspn(value, ".") : 0, at = 0;
    if (len == 0 || !date_parse(arena_strndup(reader->arena, value, len), &date)) {
        return n;
    }
    instant until =
        instant_of_day(day_of_date(date), str_equal(value + len, ".am") ? NOON_S : EVENING_S);
    if (n == JOB_TIMES_MAX || !job_may_promise(until, reader->now)) {
        return n;
    }
    while (at < n && out[at].until < until) {
        at++;
    }
    if (at == n || out[at].until != until) {
        memmove(out + at + 1, out + at, (n++ - at) * sizeof *out);
    }
    out[at] = (struct job_time){
        until, text_fmt(reader->arena, reader->lang, MSG_JOB_PAGE_WISHED,
                        text_moment(reader->arena, reader->lang, until, reader->now))};
    return n;
}

static size_t add_wishes(const struct job_reader *reader, const char *ticket, struct job_time *out,
                         size_t n)
{
    json_auto_t *filing = load_filing(reader->store, ticket);
    const char *form = row_text(filing, "request");
    const struct request_kind *kind =
        retired_is_discreet(reader->store, true, form)
            ? nullptr
            : retired_find_request(reader->store, form, reader->arena);
    for (size_t i = 0; kind != nullptr && i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        bool is_wish = field->class == FIELD_CLASS_OPEN &&
                       (field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS);
        const json_t *value = is_wish ? find_value(filing, field->id) : nullptr;
        n = add_wish(reader, json_string_value(value), out, n);
        for (size_t k = 0; k < json_array_size(value); k++) {
            n = add_wish(reader, json_string_value(json_array_get(value, k)), out, n);
        }
    }
    return n;
}

size_t job_sheet_list_times(const struct job_reader *reader, const char *ticket, size_t usual,
                            struct job_time out[JOB_TIMES_MAX])
{
    day_number today = day_of_instant(reader->now);
    instant soon = reader->now - reader->now % HALF_HOUR_S + HALF_HOUR_S;
    const instant times[JOB_TIMES_USUAL] = {soon + HALF_HOUR_S,
                                            soon + 2 * (instant)HOUR_S,
                                            instant_of_day(today, EVENING_S),
                                            instant_of_day(today + 1, NOON_S),
                                            instant_of_day(today + 1, EVENING_S),
                                            instant_of_day(today + 2, EVENING_S),
                                            instant_of_day(today + 3, EVENING_S),
                                            instant_of_day(today + 7, EVENING_S)};
    size_t n = 0;
    for (size_t i = 0; i < JOB_TIMES_USUAL && n < usual; i++) {
        if (n == 0 || times[i] > out[n - 1].until) {
            out[n++] = (struct job_time){
                times[i], text_moment(reader->arena, reader->lang, times[i], reader->now)};
        }
    }
    return add_wishes(reader, ticket, out, n);
}

/* ---- after a restore ---- */

bool job_sheet_is_held(struct store *store, const struct job *job, instant now)
{
    struct restore_loss loss;
    /* The return value is ignored, because a loss that is too old to be shown to staff counts here
     * too. */
    (void)restore_loss_read(store, now, &loss);
    return loss.restored_at != 0 && (!loss.is_counted || loss.others > 0) &&
           job->passed_at <= loss.to &&
           db_int(store->db, 0,
                  "SELECT 1 FROM job_step WHERE job = ?1 AND member <> '' AND at >= ?2 LIMIT 1",
                  "ii", job->op, loss.restored_at) == 0;
}

/* ---- the resident ---- */

/* Returns a typed answer only if its question asks for the flat, which must be inferred from the
 * question's label. The resident's other typed words are only for staff. */
static const char *say_typed_door(const struct job_reader *reader, const struct field *field,
                                  const json_t *personal)
{
    json_auto_t *label = json_string(field->label.zh);
    bool is_door = field->kind == FIELD_TEXT && inferred_mentions(label, MSG_REQUESTS_DOOR_WORDS);
    const char *typed = json_string_value(find_value(personal, field->id));
    return is_door && typed != nullptr ? arena_strdup(reader->arena, typed) : "";
}

static void add_doors(const struct job_reader *reader, const struct request_kind *kind,
                      const json_t *filing, const json_t *personal, struct job_contact *out)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const char *door =
            field->kind == FIELD_PLACE
                ? answers_say_place(WORDS(reader), field, filing, personal, PLACE_SHOWS_ALL)
                : say_typed_door(reader, field, personal);
        if (door[0] != '\0') {
            out->doors[out->doors_len++] =
                (struct job_answer){text_in(field->label, reader->lang), door};
        }
    }
}

bool job_sheet_read_contact(const struct job_reader *reader, const struct job *job,
                            struct job_contact *out)
{
    struct arena *arena = reader->arena;
    json_auto_t *personal =
        job_may_see_contact(reader->store, job) ? open_personal(reader, job->ticket) : nullptr;
    if (personal == nullptr) {
        return false;
    }
    json_auto_t *filing = load_filing(reader->store, job->ticket);
    const struct request_kind *kind =
        retired_find_request(reader->store, row_text(filing, "request"), arena);
    const char *name = row_text(personal, "name"), *way = row_text(personal, "notify");
    *out = (struct job_contact){.name = titled_name_say(arena, name, row_text(personal, "address")),
                                .phone = arena_strdup(arena, row_text(personal, "phone")),
                                .advice = str_equal(way, "neighbour")
                                              ? nullptr
                                              : text_word(reader->lang, "notify_staff", way)};
    if (kind != nullptr) {
        out->doors = arena_array(arena, kind->fields_len + 1, sizeof *out->doors);
        add_doors(reader, kind, filing, personal, out);
    }
    return true;
}

/* ---- the party's own steps ---- */

bool job_sheet_is_own_report(struct store *store, const struct job *job)
{
    return job->state == JOB_FINISHED &&
           db_int(store->db, 0, "SELECT 1 FROM job_step WHERE op = ?1 AND member = ''", "i",
                  job->finish_op) != 0;
}

bool job_sheet_is_own_photo(struct store *store, const struct job *job, int64_t photo_op)
{
    return job_sheet_is_own_report(store, job) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM request_photo p JOIN op o ON o.n = p.op WHERE p.ticket = ?1"
                  " AND p.op = ?2 AND p.step = ?3 AND o.kind = 'job_photo'",
                  "sii", job->ticket, photo_op, job->finish_op) != 0;
}

const char *job_sheet_name_party(struct store *store, int64_t step_op, enum lang lang,
                                 struct arena *arena)
{
    const char *name = "";
    struct query *row = db_query(
        store->db,
        "SELECT j.name, j.name_en FROM job_step s JOIN job j ON j.op = s.job WHERE s.op = ?1", "i",
        step_op);
    if (query_next(row)) {
        name = arena_strdup(arena,
                            text_in((struct text){query_text(row, 0), query_text(row, 1)}, lang));
        query_end(row);
    }
    return name;
}
