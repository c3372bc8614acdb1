/* What rules need: series and rooms as bookables, requests with fields, urgencies and terms, the
 * calendar. */
#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/event_form.h"
#include "core/content/catalogue/inferred.h"
#include "core/content/catalogue/other_hours.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/domain/text_limits.h"
#include "core/i18n/msg/intake.h"

enum {
    SEATS_MAX = 100000,
    DAYS_MAX = 3650,
    MINUTES_MAX = 60 * 24 * 366,
    ANSWER_HOURS_MAX = 24 * 366,
    FOLLOW_UP_DAYS_MAX = 60,
    SLOTS_USUAL = 4,
};

#define WORD(name, word) word,
static const char *const weekday_list[] = {WEEKDAY_LIST(WORD)};
static const char *const every_list[] = {EVERY_LIST(WORD)};
static const char *const unit_list[] = {TERM_UNIT_LIST(WORD)};
#undef WORD
const struct words words_weekday = {weekday_list, SUNDAY + 1};
static const struct words words_every = {every_list, RECUR_DATES + 1};
static const struct words words_unit = {unit_list, TERM_SAME_DAY + 1};

static_assert(sizeof weekday_list / sizeof weekday_list[0] == SUNDAY + 1, "as enum weekday");
static_assert(sizeof every_list / sizeof every_list[0] == RECUR_DATES + 1, "as recurrence_kind");
static_assert(sizeof unit_list / sizeof unit_list[0] == TERM_SAME_DAY + 1, "as enum term_unit");

struct recurrence read_recurrence(struct reader *reader, const json_t *row)
{
    const json_t *repeat = json_object_get(row, "repeat");
    struct recurrence recurrence = {
        .kind = (enum recurrence_kind)read_word(reader, repeat, "every", words_every, RECUR_DATES),
        .weekday_mask = (uint8_t)read_word_set(reader, repeat, "weekdays", words_weekday,
                                               "a list of mon … sun"),
        .month_day = read_int(reader, repeat, "day", 1, 1, 31),
        .or_last = read_bool(reader, repeat, "or_last"),
        .nth = read_int(reader, repeat, "nth", 1, -1, 5),
        .weekday = (enum weekday)read_word(reader, repeat, "weekday", words_weekday, MONDAY),
        .skips_holidays = read_bool(reader, repeat, "skip_holidays"),
        .from = read_day(reader, repeat, "from"),
        .until = read_day(reader, repeat, "until"),
    };
    recurrence.dates = read_days(reader, repeat, "dates", &recurrence.dates_len);
    recurrence.also = read_days(reader, repeat, "also", &recurrence.also_len);
    recurrence.except = read_days(reader, repeat, "except", &recurrence.except_len);
    return recurrence;
}

static struct bookable read_bookable(struct reader *reader, const json_t *row)
{
    struct bookable bookable = {
        .recurrence = read_recurrence(reader, row),
        .starts_s = read_clock(reader, row, "starts"),
        .ends_s = read_clock(reader, row, "ends"),
        .slot_s = read_int(reader, row, "slot_minutes", 0, 0, 24 * 60) * MINUTE_S,
        .slots_max = read_int(reader, row, "slots_max", SLOTS_USUAL, 1, BOOKING_SLOTS_MAX),
        .turn_s = read_int(reader, row, "turn_minutes", 0, 0, 24 * 60) * MINUTE_S,
        .capacity = read_int(reader, row, "capacity", 0, 0, SEATS_MAX),
        .party_max = read_int(reader, row, "party_max", 1, 1, SEATS_MAX),
        .waiting_max = read_int(reader, row, "waiting_max", 0, 0, SEATS_MAX),
        .opens_days = read_int(reader, row, "opens_days", 14, 0, DAYS_MAX),
        .closes_minutes = read_int(reader, row, "closes_minutes", 0, 0, MINUTES_MAX),
        .answer_hours = read_int(reader, row, "answer_hours", 0, 0, ANSWER_HOURS_MAX),
        .no_show_minutes = read_int(reader, row, "no_show_minutes", 0, 0, MINUTES_MAX),
        .has_meals = read_bool(reader, row, "meals"),
        .is_by_phone = read_bool(reader, row, "by_phone"),
        .kiosk_places = read_int(reader, row, "kiosk_places", 0, 0, SEATS_MAX),
    };
    bookable.has_check_in = read_bool(reader, row, "check_in") ||
                            read_bool(reader, row, "collected") || bookable.no_show_minutes > 0;
    if (!str_copy(bookable.id, CONTENT_NAME_MAX + 1, read_string(reader, row, "id"))) {
        read_fail(reader, "id", "short enough");
    }
    if (read_bool(reader, row, "overnight")) {
        bookable.ends_s += DAY_S;
    }
    if (bookable.ends_s <= bookable.starts_s || bookable.ends_s > bookable.starts_s + DAY_S) {
        read_fail(reader, "ends", "after starts");
    }
    other_hours_read(reader, row, &bookable);
    return bookable;
}

static const struct request_kind *read_event_form(struct reader *reader, const json_t *row,
                                                  const struct series *event);

void read_series(struct reader *reader, const json_t *row, void *out)
{
    struct series *series = out;
    series->bookable = read_bookable(reader, row);
    series->id = series->bookable.id;
    series->station = read_string(reader, row, "station");
    series->category = read_string(reader, row, "category");
    series->icon = read_string(reader, row, "icon");
    series->cover = read_string(reader, row, "cover");
    series->photo = read_string(reader, row, "photo");
    series->room = read_string(reader, row, "room");
    series->is_collected = read_bool(reader, row, "collected");
    series->answers = read_string(reader, row, "answers");
    series->grid = read_string(reader, row, "grid");
    series->visitors = read_visitors(reader, row);
    series->name = read_text(reader, row, "name");
    series->line = read_text(reader, row, "line");
    series->found_by = read_text(reader, row, "found_by");
    series->facts = read_facts(reader, row);
    series->facts.deadline = rhythm_say_common_deadline(reader->arena, &series->bookable);
    if (text_is_empty(series->facts.when)) {
        series->facts.when = rhythm_say(reader->arena, reader->calendar, &series->bookable);
    }
    series->is_confidential = read_bool(reader, row, "confidential");
    series->shown = series->is_confidential ? read_text(reader, row, "shown") : series->name;
    series->contact = read_contact(reader, row);
    /* Staff hand a child over to the person who booked, so they must know who that is. */
    if (series->is_collected && series->contact.name == NAME_NONE) {
        series->contact.name = NAME_FULL;
    }
    series->form = read_event_form(reader, row, series);
}

void read_room(struct reader *reader, const json_t *row, void *out)
{
    struct series *room = out;
    read_series(reader, row, room);
    room->is_room = true;
    room->guests_max = read_int(reader, row, "guests_max", 0, 0, SEATS_MAX);
    const json_t *list = read_array(reader, row, "purposes", &room->purposes_len);
    struct purpose *purposes = arena_array(reader->arena, room->purposes_len, sizeof *purposes);
    for (size_t i = 0; i < room->purposes_len; i++) {
        purposes[i] = (struct purpose){read_string(reader, json_array_get(list, i), "id"),
                                       read_text(reader, json_array_get(list, i), "name")};
    }
    room->purposes = purposes;
    if (room->bookable.slot_s == 0) {
        read_fail(reader, "slot_minutes", "there");
    }
    if (room->bookable.ends_s > DAY_S) {
        read_fail(reader, "ends", "on the same day");
    }
}

void read_queue(struct reader *reader, const json_t *row, void *out)
{
    *(struct queue *)out = (struct queue){.id = read_string(reader, row, "id"),
                                          .station = read_string(reader, row, "station"),
                                          .icon = read_string(reader, row, "icon"),
                                          .letter = read_string(reader, row, "letter"),
                                          .name = read_text(reader, row, "name"),
                                          .line = read_text(reader, row, "line"),
                                          .during = read_string(reader, row, "during"),
                                          .recurrence = read_recurrence(reader, row),
                                          .starts_s = read_clock(reader, row, "starts"),
                                          .ends_s = read_clock(reader, row, "ends")};
}

void read_change(struct reader *reader, const json_t *row, void *out)
{
    struct session_change *change = out;
    struct session_ref ref = {0};
    change->id = read_string(reader, row, "id");
    change->station = read_string(reader, row, "station");
    change->session = read_string(reader, row, "session");
    change->why = read_text(reader, row, "why");
    change->where = read_text(reader, row, "where");
    change->room = read_string(reader, row, "room");
    change->during.all = read_strings(reader, row, "during", &change->during.n);
    if (!session_id_parse(change->session, &ref)) {
        read_fail(reader, "session", "a session's id");
        return;
    }
    day_number date = read_day(reader, row, "date");
    int32_t starts_s = read_clock(reader, row, "starts");
    int32_t ends_s = read_clock(reader, row, "ends");
    ends_s += read_bool(reader, row, "overnight") ? DAY_S : 0;
    if (ends_s <= starts_s || ends_s > starts_s + DAY_S) {
        read_fail(reader, "ends", "after starts");
    }
    change->starts_at = instant_of_day(date != 0 ? date : ref.day, starts_s);
    change->ends_at = instant_of_day(date != 0 ? date : ref.day, ends_s);
}

static struct term read_term(struct reader *reader, const json_t *urgency)
{
    const json_t *within = json_object_get(urgency, "within");
    struct term term = {
        .unit = (enum term_unit)read_word(reader, within, "unit", words_unit, TERM_HOURS),
        .n = read_int(reader, within, "n", 0, 0, MINUTES_MAX),
        .hour = read_int(reader, within, "hour", 0, 0, 24),
        .cutoff_hour = read_int(reader, within, "cutoff", 0, 0, 24),
    };
    if (term.unit == TERM_SAME_DAY ? term.hour == 0 : term.n == 0) {
        read_fail(reader, "within", "a time limit");
    }
    if (!str_copy(term.before, sizeof term.before, read_string(reader, urgency, "before"))) {
        read_fail(reader, "before", "the id of a series");
    }
    return term;
}

static struct urgency *read_urgencies(struct reader *reader, const json_t *row,
                                      struct request_kind *kind)
{
    const json_t *array = read_array(reader, row, "urgencies", &kind->urgencies_len);
    struct urgency *list = arena_array(reader->arena, kind->urgencies_len, sizeof *list);
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        const json_t *urgency = json_array_get(array, i);
        list[i].id = read_string(reader, urgency, "id");
        list[i].name = read_text(reader, urgency, "name");
        list[i].promise = promise_words_make(read_text(reader, urgency, "promise"), reader->arena);
        list[i].term = read_term(reader, urgency);
        list[i].is_arrival = read_bool(reader, urgency, "arrival");
        list[i].is_danger = inferred_is_danger(urgency);
        list[i].is_danger_assumed = json_object_get(urgency, KEY_DANGER_TO_LIFE) == NULL;
        list[i].days_after_contact =
            read_int(reader, urgency, "days_after_contact", 0, 0, UINT8_MAX);
    }
    kind->urgencies = list;
    if (kind->urgencies_len == 0) {
        read_fail(reader, "urgencies", "a list of at least one");
    }
    return list;
}

/* The hub cannot read a personal answer when it works out the due time. */
static void follow_question(const struct request_kind *kind, struct term *term)
{
    for (size_t i = 0; i < kind->fields_len && term->follows[0] == '\0'; i++) {
        const struct field *field = &kind->fields[i];
        if ((field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS) &&
            field->class != FIELD_CLASS_PERSONAL) {
            (void)str_copy(term->follows, sizeof term->follows, field->id);
            term->days = field->days;
        }
    }
}

static void read_details(struct reader *reader, const json_t *object, struct option *option)
{
    const json_t *array = read_array(reader, object, "details", &option->details_len);
    struct option *details = arena_array(reader->arena, option->details_len, sizeof *details);
    for (size_t i = 0; i < option->details_len; i++) {
        const json_t *detail = json_array_get(array, i);
        details[i] = (struct option){.id = read_string(reader, detail, "id"),
                                     .name = read_text(reader, detail, "name"),
                                     .urgency = -1};
    }
    option->details = details;
}

/* Terminals that know no conditions ask everybody, so in content a question that is asked only of
 * some is not required; here it is. One that names no earlier answer is as good as none. */
static void read_condition(struct reader *reader, const json_t *object,
                           const struct request_kind *earlier, struct field *field)
{
    struct field_condition *condition = &field->condition;
    if (request_find_answer(earlier, read_string(reader, object, "asked_if"), &condition->field,
                            &condition->option)) {
        condition->kind = CONDITION_IF;
        field->is_required = true;
    } else if (request_find_answer(earlier, read_string(reader, object, "asked_unless"),
                                   &condition->field, &condition->option)) {
        condition->kind = CONDITION_UNLESS;
    }
}

static void read_options(struct reader *reader, const json_t *object,
                         const struct request_kind *kind, struct field *field)
{
    const json_t *array = read_array(reader, object, "options", &field->options_len);
    struct option *options = arena_array(reader->arena, field->options_len, sizeof *options);
    for (size_t i = 0; i < field->options_len; i++) {
        const json_t *option = json_array_get(array, i);
        options[i].id = read_string(reader, option, "id");
        options[i].name = read_text(reader, option, "name");
        options[i].warning = read_text(reader, option, "warning");
        options[i].urgency = -1;
        read_details(reader, option, &options[i]);
        const char *urgency = read_string(reader, option, "urgency");
        for (size_t k = 0; urgency[0] != '\0' && k < kind->urgencies_len; k++) {
            if (strcmp(kind->urgencies[k].id, urgency) == 0) {
                options[i].urgency = (int32_t)k;
            }
        }
        if (urgency[0] != '\0' && options[i].urgency < 0) {
            read_fail(reader, "urgency", "one of the urgencies");
        }
        if (options[i].urgency >= 0 && kind->urgencies[options[i].urgency].is_danger &&
            text_is_empty(options[i].warning)) {
            options[i].warning = (struct text){text_get(LANG_ZH, MSG_DANGER_WARNING),
                                               text_get(LANG_EN, MSG_DANGER_WARNING)};
        }
    }
    field->options = options;
}

/* The usual urgency decides, because the answers that select another may come later. */
static int32_t find_contact_days(const struct request_kind *kind)
{
    const struct urgency *usual =
        kind->urgencies_len > 0 ? &kind->urgencies[kind->urgencies_len - 1] : NULL;
    return usual != NULL && usual->days_after_contact > 0 && usual->term.unit == TERM_WORKING_DAYS
               ? usual->term.n
               : 0;
}

/* All answers must fit into one op, so the longest text questions of a long form are shortened. */
static void share_text(struct field *fields, size_t n)
{
    enum { FORM_MOST = 1360, LIMIT_LEAST = 85, LIMIT_MOST = MESSAGE_CHARACTERS, DEFAULT = 60 };
    for (int32_t limit = LIMIT_MOST; limit >= LIMIT_LEAST; limit--) {
        int32_t sum = 0;
        for (size_t i = 0; i < n; i++) {
            if (fields[i].kind == FIELD_TEXT) {
                fields[i].max = fields[i].max < limit ? fields[i].max : limit;
                sum += fields[i].max > 0 ? fields[i].max : DEFAULT;
            }
        }
        if (sum <= FORM_MOST) {
            return;
        }
    }
}

static void read_fields(struct reader *reader, const json_t *row, const char *key,
                        struct request_kind *kind)
{
    const json_t *array = read_array(reader, row, key, &kind->fields_len);
    struct field *fields = arena_array(reader->arena, kind->fields_len, sizeof *fields);
    for (size_t i = 0; i < kind->fields_len; i++) {
        const json_t *object = json_array_get(array, i);
        struct field *field = &fields[i];
        field->id = read_string(reader, object, "id");
        field->contact_days = find_contact_days(kind);
        field->kind =
            (enum field_kind)read_word(reader, object, "kind", words_field_kind, FIELD_TEXT);
        /* Free text may hold anything, a door is somebody's: personal unless content says so. */
        bool is_private = field->kind == FIELD_TEXT || field->kind == FIELD_PLACE;
        field->class = (enum field_class)read_word(reader, object, "class", words_field_class,
                                                   is_private ? (int)FIELD_CLASS_PERSONAL
                                                              : (int)FIELD_CLASS_OPEN);
        field->is_required = read_bool(reader, object, "required");
        field->is_on_review = read_bool(reader, object, "on_review");
        field->label = read_text(reader, object, "label");
        field->hint = read_text(reader, object, "hint");
        field->min = read_int(reader, object, "min", 0, 0, SEATS_MAX);
        field->max = read_int(reader, object, "max", 0, 0, SEATS_MAX);
        field->days.are_working = read_bool(reader, object, "working");
        field->days.weekday_mask = (uint8_t)read_word_set(reader, object, "weekdays", words_weekday,
                                                          "a list of mon … sun");
        field->place =
            (enum place_scope)read_word(reader, object, "place", words_place_scope, PLACE_DOOR);
        read_options(reader, object, kind, field);
        read_condition(reader, object, &(struct request_kind){.fields = fields, .fields_len = i},
                       field);
    }
    share_text(fields, kind->fields_len);
    kind->fields = fields;
}

static const struct request_kind *read_event_form(struct reader *reader, const json_t *row,
                                                  const struct series *event)
{
    static const struct urgency untimed = {.id = "", .name = {"", ""}};
    struct request_kind listed = {};
    struct text first = read_text(reader, row, "question");
    read_fields(reader, row, "questions", &listed);
    if (text_is_empty(first) && listed.fields_len == 0) {
        return nullptr;
    }
    struct field *fields = arena_array(reader->arena, EVENT_FORM_QUESTIONS_MAX, sizeof *fields);
    size_t n = 0;
    if (!text_is_empty(first)) {
        fields[n++] = (struct field){EVENT_FORM_FIRST,
                                     FIELD_TEXT,
                                     FIELD_CLASS_PERSONAL,
                                     .is_on_review = listed.fields_len == 0,
                                     .label = first,
                                     .hint = {"", ""},
                                     .max = EVENT_FORM_TEXT_MOST};
    }
    for (size_t i = 0; i < listed.fields_len && n < EVENT_FORM_QUESTIONS_MAX; i++) {
        fields[n] = listed.fields[i];
        fields[n++].class = FIELD_CLASS_PERSONAL;
    }
    struct request_kind *form = arena_alloc(reader->arena, sizeof *form);
    *form = (struct request_kind){.id = event->id,
                                  .station = event->station,
                                  .category = event->category,
                                  .icon = event->icon,
                                  .grid = "",
                                  .visitors = event->visitors,
                                  .name = event->shown,
                                  .fields = fields,
                                  .fields_len = n,
                                  .urgencies = &untimed,
                                  .urgencies_len = 1,
                                  .is_confidential = event->is_confidential,
                                  .shown = event->shown,
                                  .wording.is_untimed = true,
                                  .contact = event->contact,
                                  .replaces = ""};
    return form;
}

static void read_wording(struct reader *reader, const json_t *object,
                         struct request_wording *wording)
{
    static const char *const keys[WORDING_STAGES] = {"filed", "taken", "posted", "done", "refused"};
    wording->is_unrated = read_bool(reader, object, "unrated");
    wording->is_untimed = read_bool(reader, object, "untimed");
    for (size_t i = 0; i < WORDING_STAGES; i++) {
        const json_t *step = json_object_get(object, keys[i]);
        wording->steps[i].name = read_text(reader, step, "name");
        wording->steps[i].line = read_text(reader, step, "line");
    }
}

void read_request(struct reader *reader, const json_t *row, void *out)
{
    struct request_kind *kind = out;
    kind->id = read_string(reader, row, "id");
    kind->station = read_string(reader, row, "station");
    kind->category = read_string(reader, row, "category");
    kind->icon = read_string(reader, row, "icon");
    kind->grid = read_string(reader, row, "grid");
    kind->replaces = read_string(reader, row, "replaces");
    kind->visitors = read_bool(reader, row, "for_staff") ? 0 : read_visitors(reader, row);
    kind->name = read_text(reader, row, "name");
    kind->line = read_text(reader, row, "line");
    kind->found_by = read_text(reader, row, "found_by");
    kind->facts = read_facts(reader, row);
    struct urgency *urgencies = read_urgencies(reader, row, kind);
    read_fields(reader, row, "fields", kind);
    if (text_is_empty(kind->facts.when)) {
        kind->facts.when = rhythm_say_form(reader->arena, kind);
    }
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        if (read_bool(reader, json_array_get(json_object_get(row, "urgencies"), i), "as_chosen")) {
            follow_question(kind, &urgencies[i].term);
        }
    }
    kind->is_confidential = read_bool(reader, row, "confidential");
    kind->shown = kind->is_confidential ? read_text(reader, row, "shown") : kind->name;
    read_wording(reader, json_object_get(row, "wording"), &kind->wording);
    kind->contact = read_contact(reader, row);
    kind->follow_up_days = read_int(reader, row, "follow_up_days", 0, 0, FOLLOW_UP_DAYS_MAX);
    if (kind->wording.is_unrated && !kind->is_confidential) {
        kind->follow_up_days = 0; /* The call asks whether the resident is satisfied. */
    }
    kind->is_on_the_way = read_bool(reader, row, "on_the_way");
    kind->is_joinable = kind->is_on_the_way || read_bool(reader, row, "joinable");
    kind->is_by_phone = read_bool(reader, row, "by_phone");
    kind->is_for_amenities = read_bool(reader, row, "for_amenities");
    kind->is_for_messages = read_bool(reader, row, "for_messages");
    kind->answer_hours =
        read_int(reader, json_object_get(row, "in_public"), "answer_hours", 0, 0, INT16_MAX);
}
