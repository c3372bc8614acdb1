#include "service/web_form/phone_in_answers.h"

#include <string.h>
#include <strings.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/say.h"
#include "service/intent/addition.h"
#include "service/intent/by_service.h"
#include "service/intent/field_limits.h"
#include "service/intent/form_question.h"
#include "service/intent/intent.h"
#include "service/staff_api/course.h"

/* ---- single values ---- */

/* Returns a value with its full-width digits and letters normalised, because they are often typed
 * that way. */
static const char *get_tidy(const struct phone_in *call, const char *name)
{
    char *text = arena_strdup(call->arena, call->get(call, name));
    utf8_tidy_typed(text);
    return text;
}

static struct phrasing phrasing_of(const struct phone_in *call)
{
    return (struct phrasing){store_catalogue(call->store), call->arena, call->lang, call->now};
}

/* Copies `text` to `out` if `problem` is NULL. Otherwise, or if the text does not fit, records an
 * error for the input `name`. */
static void keep_checked(struct phone_in *call, const char *name, const char *text,
                         const char *problem, char *out, size_t size)
{
    if (problem != nullptr) {
        phone_in_complain(call, name, problem);
    } else if (!str_copy(out, size, text)) {
        phone_in_refuse(call, name, MSG_INTAKE_TOO_MUCH);
    }
}

static const char *get_words(const struct phone_in *call, const char *name)
{
    return get_tidy(call, name)[0] != '\0' ? call->get(call, name) : "";
}

static void read_text(struct phone_in *call, const char *name, int32_t most, char *out, size_t size)
{
    struct phrasing as = phrasing_of(call);
    const char *text = get_words(call, name);
    keep_checked(call, name, text, form_check_text(&as, text, most), out, size);
}

static void read_name(struct phone_in *call, const char *name, char *out, size_t size)
{
    struct phrasing as = phrasing_of(call);
    const char *text = get_words(call, name);
    keep_checked(call, name, text, form_check_name(&as, text), out, size);
}

static const char *drop_spaces(struct arena *arena, const char *text)
{
    char *out = arena_strdup(arena, text), *end = out;
    for (; *text != '\0'; text++) {
        if (*text != ' ') {
            *end++ = *text;
        }
    }
    *end = '\0';
    return out;
}

/* Returns the input `name`, which is the unit or room of an address. If it was typed with its
 * label, as in "Unit 1", only the digits are returned. The message `words` lists the labels,
 * separated by semicolons. */
static const char *get_bare(const struct phone_in *call, const char *name, enum msg words)
{
    const char *text = get_tidy(call, name), *first = text + strcspn(text, "0123456789");
    const char *digits = arena_strndup(call->arena, first, ascii_count_digits(first));
    const char *word =
        drop_spaces(call->arena, arena_printf(call->arena, "%.*s%s", (int)(first - text), text,
                                              first + strlen(digits)));
    for (int lang = 0; digits[0] != '\0' && lang < LANG_COUNT; lang++) {
        for (const char *at = text_get((enum lang)lang, words); *at != '\0'; at += *at == ';') {
            size_t len = strcspn(at, ";");
            if (len == strlen(word) && strncasecmp(at, word, len) == 0) {
                return digits;
            }
            at += len;
        }
    }
    return text;
}

/* Parses the input `name` as an integer from `least` to `most` into *out. If it is invalid, records
 * an error and returns false. */
static bool read_number(struct phone_in *call, const char *name, int32_t least, int32_t most,
                        int32_t *out)
{
    int64_t number = 0;
    if (!str_to_int(get_tidy(call, name), least, most, &number)) {
        phone_in_complain(call, name,
                          text_fmt(call->arena, call->lang, MSG_INTAKE_RANGE,
                                   text_number(call->arena, least),
                                   text_number(call->arena, most)));
        return false;
    }
    *out = (int32_t)number;
    return true;
}

static bool is_given(const struct phone_in *call, const char *name)
{
    return get_tidy(call, name)[0] != '\0';
}

/* ---- places ---- */

/* The parts of a home address that the form has inputs for, from the largest to the smallest. */
enum home_part { HOME_BUILDING, HOME_UNIT, HOME_ROOM, HOME_PARTS };

static const struct {
    const char *name;
    enum msg words; /* the message that adds the part's label to a bare number, as in "Unit 1" */
} home_parts[HOME_PARTS] = {{"building", MSG_PLACE_BUILDING_NAME},
                            {"unit", MSG_PLACE_UNIT_NAME},
                            {"room", MSG_PLACE_ROOM_NAME}};

static const char *name_part(const struct phone_in *call, const struct field *field,
                             enum home_part part)
{
    return phone_in_name(call, field, home_parts[part].name);
}

static void put_before_words(struct phone_in *call, const struct field *field, const char *text,
                             struct draft_place *place)
{
    struct phrasing as = phrasing_of(call);
    const char *parts[] = {text, place->words};
    const char *whole = text_join(call->arena, call->lang, parts, place->words[0] != '\0' ? 2 : 1);
    keep_checked(call, phone_in_name(call, field, "words"), whole,
                 form_check_text(&as, whole, PLACE_WORDS_CHARACTERS), place->words,
                 sizeof place->words);
    place->is_in_words = true;
}

static bool is_bare_number(const char *text)
{
    return text[strspn(text, "0123456789-")] == '\0';
}

/* Stores the address from the part `first` down as free text, as a kiosk does. It is used when the
 * station's lists do not have that part. */
static void keep_in_words(struct phone_in *call, const struct field *field, enum home_part first,
                          struct draft_place *place)
{
    const char *text = "";
    for (enum home_part part = first; part < HOME_PARTS; part++) {
        const char *typed = get_tidy(call, name_part(call, field, part));
        if (typed[0] != '\0') {
            text = arena_printf(call->arena, "%s%s%s", text, text[0] != '\0' ? " " : "",
                                is_bare_number(typed) ? say(call, home_parts[part].words, typed)
                                                      : typed);
        }
    }
    if (text[0] != '\0') {
        put_before_words(call, field, text, place);
    }
}

/* Reads the unit (staircase) of a home address into *place. Returns false if the unit and room were
 * stored as free text instead. */
static bool read_unit(struct phone_in *call, const struct field *field,
                      const struct building_run *run, struct draft_place *place)
{
    const char *name = name_part(call, field, HOME_UNIT);
    int32_t most = run->has_typed_doors ? BUILDING_UNITS_MAX : run->units;
    bool has_several = most > 1;
    bool is_needed =
        field->place == PLACE_DOOR && has_several && !run->has_typed_doors && !place->is_in_words;
    int64_t number = 0;
    if (!is_given(call, name) && !is_needed) {
        return true;
    }
    if (str_to_int(get_bare(call, name, MSG_ADDRESS_UNIT), 1, most, &number)) {
        place->unit = has_several || field->place != PLACE_DOOR ? (int32_t)number : 0;
    } else if (place->is_in_words || (!has_several && field->place == PLACE_DOOR)) {
        keep_in_words(call, field, HOME_UNIT, place);
        return false;
    } else {
        phone_in_complain(call, name, say(call, MSG_INTAKE_RANGE, 1, most));
    }
    return true;
}

/* Returns the typed room number, or 0 if the building has no such room. If the building's doors are
 * not listed (`has_typed_doors`), any number up to DOOR_MAX is accepted. */
static int64_t find_room(const struct building_run *run, const char *typed)
{
    constexpr int DOOR_MAX = 99999;
    int64_t number = 0;
    if (run->has_typed_doors) {
        return str_to_int(typed, 1, DOOR_MAX, &number) ? number : 0;
    }
    bool is_listed = str_to_int(typed, 101, 100 * (int64_t)run->floors + 99, &number) &&
                     number % 100 >= 1 && number % 100 <= run->rooms;
    return is_listed ? number : 0;
}

static void read_door(struct phone_in *call, const struct field *field,
                      const struct building_run *run, bool is_named, struct draft_place *place)
{
    const char *name = name_part(call, field, HOME_ROOM), *typed = get_tidy(call, name);
    int64_t number = find_room(run, get_bare(call, name, MSG_ADDRESS_ROOM));
    place->is_house = !run->has_typed_doors && run->floors == 1 && run->rooms == 1;
    if (place->is_house) {
        /* As at a kiosk, the house number is stored as free text if the house is in a numbered
         * village group or a named hamlet. */
        if (typed[0] != '\0' && (is_named || number == 0)) {
            put_before_words(call, field,
                             is_bare_number(typed) ? say(call, MSG_BUILDING_HOUSE, typed) : typed,
                             place);
        }
    } else if (number != 0) {
        (void)str_copy(place->room, sizeof place->room,
                       arena_printf(call->arena, "%d", (int)number));
    } else if (place->is_in_words) {
        keep_in_words(call, field, HOME_ROOM, place);
    } else if (typed[0] == '\0') {
        phone_in_refuse(call, name, MSG_INTAKE_MISSING);
    } else {
        phone_in_refuse(call, name,
                        run->has_typed_doors ? MSG_NEARBY_DOOR_DIGITS : MSG_INTAKE_NO_ROOM);
    }
}

static void read_home(struct phone_in *call, const struct field *field, const struct estate *estate,
                      struct draft_place *place)
{
    const char *name = name_part(call, field, HOME_BUILDING);
    place->way = PLACE_WAY_HOME;
    (void)str_copy(place->estate, sizeof place->estate, estate->id);
    int32_t building = building_read(estate, get_tidy(call, name));
    const struct building_run *run = building_find_run(estate, building);
    if (run == nullptr && place->is_in_words) {
        keep_in_words(call, field, HOME_BUILDING, place);
    } else if (run == nullptr && estate->labels_len > 0) {
        phone_in_complain(
            call, name,
            say(call, MSG_BUILDING_CHOOSE, building_list_names(estate, call->lang, call->arena)));
    } else if (run == nullptr) {
        phone_in_refuse(call, name,
                        is_given(call, name) ? MSG_INTAKE_NO_BUILDING : MSG_INTAKE_MISSING);
    } else {
        place->building = building;
        if (form_asks_unit(call->kind, field) && read_unit(call, field, run, place) &&
            field->place == PLACE_DOOR) {
            read_door(call, field, run, building_find_label(estate, building, LANG_ZH) != nullptr,
                      place);
        }
    }
}

/* Reads a chosen spot into *place. Returns false if this station has no such spot. */
static bool read_spot(struct phone_in *call, const struct field *field, const char *at,
                      struct draft_place *place)
{
    const struct catalogue *catalogue = store_catalogue(call->store);
    if (str_starts(at, "plan/")) {
        place->way = PLACE_WAY_PLAN;
        return str_copy(place->station, sizeof place->station, call->station) &&
               str_copy(place->point, sizeof place->point, at + strlen("plan/")) &&
               place_point(place, catalogue) != nullptr;
    }
    struct draft_place spot;
    const struct road *road = place_from_spot(at, &spot) && spot.way == PLACE_WAY_STREET
                                  ? catalogue_find_road(catalogue, spot.road)
                                  : nullptr;
    const char *side = call->get(call, phone_in_name(call, field, "side"));
    place->way = PLACE_WAY_STREET;
    return road != nullptr && catalogue_is_for(road->station, call->station) &&
           road_find_landmark(road, spot.landmark) != nullptr &&
           (side[0] == '\0' || text_word(call->lang, "side", side) != nullptr) &&
           str_copy(place->road, sizeof place->road, spot.road) &&
           str_copy(place->landmark, sizeof place->landmark, spot.landmark) &&
           str_copy(place->side, sizeof place->side, side);
}

static void read_place(struct phone_in *call, const struct field *field, struct draft_place *place)
{
    const char *name = phone_in_name(call, field, "at"), *at = call->get(call, name);
    const char *words = phone_in_name(call, field, "words");
    const struct estate *estate =
        str_starts(at, "estate/")
            ? catalogue_find_estate(store_catalogue(call->store), at + strlen("estate/"))
            : nullptr;
    read_text(call, words, PLACE_WORDS_CHARACTERS, place->words, sizeof place->words);
    place->is_in_words = is_given(call, words);
    if (estate != nullptr && catalogue_is_for(estate->station, call->station)) {
        read_home(call, field, estate, place);
    } else if (at[0] != '\0') {
        if (field->place != PLACE_SPOT || !read_spot(call, field, at, place)) {
            phone_in_refuse(call, name, MSG_INTAKE_GONE);
        }
    } else if (place->is_in_words) {
        keep_in_words(call, field, HOME_BUILDING, place);
    } else if (field->is_required || is_given(call, name_part(call, field, HOME_BUILDING)) ||
               is_given(call, name_part(call, field, HOME_UNIT)) ||
               is_given(call, name_part(call, field, HOME_ROOM))) {
        bool has_lists = place_has_lists(store_catalogue(call->store), call->station, field->place);
        phone_in_refuse(call, has_lists ? name : words,
                        has_lists ? MSG_FORM_REQUIRED_PLACE : MSG_FORM_REQUIRED_TEXT);
    }
}

/* ---- the other answers ---- */

static void choose(struct phone_in *call, const struct field *field, size_t index,
                   struct draft_answer *answer)
{
    const struct option *option = &field->options[index];
    const char *name = phone_in_name(call, field, arena_printf(call->arena, "d.%s", option->id));
    answer->chosen |= UINT64_C(1) << index;
    for (size_t i = 0; i < option->details_len && i < UINT8_MAX; i++) {
        if (str_equal(option->details[i].id, call->get(call, name))) {
            answer->details[index] = (uint8_t)(i + 1);
        }
    }
    if (option->details_len > 0 && answer->details[index] == 0) {
        phone_in_refuse(call, name, MSG_FORM_REQUIRED);
    }
}

static void read_options(struct phone_in *call, const struct field *field,
                         struct draft_answer *answer)
{
    const char *name = phone_in_name(call, field, "");
    for (size_t i = 0; i < field->options_len && i < DRAFT_OPTIONS_MAX; i++) {
        const char *id = field->options[i].id;
        if (field->kind == FIELD_CHOICE
                ? str_equal(call->get(call, name), id)
                : is_given(call,
                           phone_in_name(call, field, arena_printf(call->arena, "o.%s", id)))) {
            choose(call, field, i, answer);
        }
    }
    if (field->kind == FIELD_CHOICE && answer->chosen == 0 && is_given(call, name)) {
        phone_in_refuse(call, name, MSG_INTAKE_GONE);
    }
}

static void read_day(struct phone_in *call, const struct form_question *question, const char *name,
                     struct draft_answer *answer)
{
    for (size_t i = 0; i < question->choices_n; i++) {
        if (str_equal(call->get(call, name),
                      text_number(call->arena, question->choices[i].value))) {
            answer->day = question->choices[i].value;
        }
    }
    if (answer->day == 0 && is_given(call, name)) {
        phone_in_refuse(call, name, MSG_INTAKE_GONE);
    }
}

/* Reads the chosen half days. The form may have been loaded yesterday, so yesterday's fields are
 * looked for too. */
static void read_halfdays(struct phone_in *call, const struct field *field,
                          struct draft_answer *answer)
{
    day_number yesterday = day_of_instant(call->now) - 1;
    uint64_t offered =
        field_offer_halfdays(field, store_catalogue(call->store), call->station, call->now);
    for (int half = -2; half < FIELD_HALFDAYS_MAX; half++) {
        const char *part =
            arena_printf(call->arena, "h.%d.%d", (int)yesterday + (half + 2) / 2, (half + 2) % 2);
        if (!is_given(call, phone_in_name(call, field, part))) {
            continue;
        }
        if (half < 0 || (offered >> half & 1) == 0) {
            phone_in_refuse(call, phone_in_name(call, field, ""), MSG_INTAKE_GONE);
        } else {
            answer->chosen |= UINT64_C(1) << half;
        }
    }
}

static void read_value(struct phone_in *call, const struct field *field,
                       const struct form_question *question, struct draft_answer *answer)
{
    const char *name = phone_in_name(call, field, "");
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        read_options(call, field, answer);
        break;
    case FIELD_TEXT:
        read_text(call, name, question->most, answer->text, sizeof answer->text);
        break;
    case FIELD_NUMBER:
        answer->has_number = is_given(call, name) && read_number(call, name, question->least,
                                                                 question->most, &answer->number);
        break;
    case FIELD_DATE:
        read_day(call, question, name, answer);
        break;
    case FIELD_HALFDAYS:
        read_halfdays(call, field, answer);
        break;
    case FIELD_PLACE:
        read_place(call, field, &answer->place);
        break;
    case FIELD_KIND_COUNT:
        break;
    }
}

static void read_answer(struct phone_in *call, const struct field *field, bool may_be_missing,
                        struct draft_answer *answer)
{
    struct form_question question = phone_in_describe(call, field);
    const struct phone_in_error *before = call->errors;
    question.is_optional = question.is_optional || may_be_missing;
    read_value(call, field, &question, answer);
    const char *problem = call->errors == before ? form_question_check(&question, answer) : nullptr;
    if (problem != nullptr) {
        phone_in_complain(call, phone_in_name(call, field, ""), problem);
    }
}

void phone_in_read_answer(struct phone_in *call, const struct field *field,
                          struct draft_answer *answer)
{
    read_answer(call, field, false, answer);
}

void phone_in_read_request(struct phone_in *call, struct draft *draft)
{
    const struct request_kind *kind = call->kind;
    draft_begin_request(draft, kind);
    by_service_note(draft, store_catalogue(call->store), call->station,
                    call->get(call, BY_SERVICE_FIELD));
    if (call->posting != nullptr) {
        draft->posting = *call->posting;
    }
    read_text(call, PHONE_IN_ADDITION, ADDITION_POINTS_MAX, draft->addition.text,
              sizeof draft->addition.text);
    /* If the form is for amenities and one was chosen as broken, its questions need no answers, as
     * at a kiosk. */
    bool is_whole = kind->is_for_amenities && is_given(call, PHONE_IN_AMENITY);
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (draft_applies(draft, kind, i)) {
            read_answer(call, &kind->fields[i], is_whole, &draft->answers[i]);
        }
    }
}

/* ---- bookings ---- */

static void read_seats(struct phone_in *call, int32_t *seats)
{
    int32_t most = call->series->bookable.party_max;
    int64_t wanted = 0;
    if (str_to_int(get_tidy(call, PHONE_IN_SEATS), most + 1, INT32_MAX, &wanted)) {
        phone_in_complain(call, PHONE_IN_SEATS,
                          text_fmt(call->arena, call->lang, MSG_TIMETABLE_PARTY_MOST,
                                   text_number(call->arena, most)));
    } else if (most > 1) {
        (void)read_number(call, PHONE_IN_SEATS, 1, most, seats);
    }
}

/* Returns how many of the room's time slots the requested booking length covers, or 0 if the room
 * cannot be booked for that length. */
static int32_t count_slots(const struct phone_in *call, const struct bookable *room)
{
    int64_t number = 0, slot_minutes = room->slot_s / MINUTE_S;
    if (is_given(call, PHONE_IN_MINUTES)) {
        bool fits = str_to_int(get_tidy(call, PHONE_IN_MINUTES), 1, room->slots_max * slot_minutes,
                               &number) &&
                    number % slot_minutes == 0;
        return fits ? (int32_t)(number / slot_minutes) : 0;
    }
    if (room->slots_max <= 1) {
        return 1;
    }
    return str_to_int(get_tidy(call, PHONE_IN_SLOTS), 1, room->slots_max, &number) ? (int32_t)number
                                                                                   : 0;
}

static void read_length(struct phone_in *call, const struct session_plan *first, int32_t *slots)
{
    const struct bookable *room = &first->series->bookable;
    int64_t slot_minutes = room->slot_s / MINUTE_S;
    *slots = count_slots(call, room);
    if (*slots == 0) {
        phone_in_complain(call, PHONE_IN_MINUTES,
                          text_fmt(call->arena, call->lang, MSG_TIMETABLE_LENGTHS,
                                   text_number(call->arena, slot_minutes),
                                   text_number(call->arena, room->slots_max * slot_minutes)));
    }
    for (int32_t i = 1; i < *slots && !first->is_withdrawn; i++) {
        instant at = first->starts_at + (instant)i * room->slot_s;
        struct session_ref ref = {.day = day_of_instant(at), .start_s = second_of_instant(at)};
        struct session_plan next;
        (void)str_copy(ref.bookable, sizeof ref.bookable, room->id);
        if (!catalogue_plan_session(store_catalogue(call->store), first->series, &ref, &next) ||
            next.is_withdrawn) {
            phone_in_complain(call, PHONE_IN_MINUTES,
                              text_fmt(call->arena, call->lang, MSG_TIMETABLE_OPEN_UNTIL,
                                       text_clock(call->arena, at)));
        }
    }
}

static void read_room(struct phone_in *call, struct booking_extras *extras)
{
    const struct series *room = call->series;
    const char *purpose = call->get(call, PHONE_IN_PURPOSE);
    if (room->guests_max > 0) {
        (void)read_number(call, PHONE_IN_GUESTS, 1, room->guests_max, &extras->guests);
    }
    if (room->purposes_len > 0 && (text_is_empty(series_purpose(room, purpose)) ||
                                   !str_copy(extras->purpose, sizeof extras->purpose, purpose))) {
        phone_in_refuse(call, PHONE_IN_PURPOSE, MSG_FORM_REQUIRED);
    }
}

static void read_children(struct phone_in *call, struct draft *draft)
{
    for (size_t i = 0; i < draft_count_children(draft); i++) {
        const char *name = phone_in_name_child(call, i);
        read_name(call, name, draft->children[i], DRAFT_NAME_SIZE);
        if (!is_given(call, name)) {
            phone_in_refuse(call, name, MSG_INTAKE_MISSING);
        } else if (draft_child_is_repeated(draft, i)) {
            phone_in_refuse(call, name, MSG_CHILDREN_REPEATED);
        }
    }
}

/* Reads the ticked dates of a booking into `extras`, except the session `first`. Returns the id of
 * the booking's first session, which is the earliest ticked one if `first` is empty. The search is
 * wider than the booking period, because a moved session keeps its original date in its id. */
static const char *read_dates(struct phone_in *call, const char *first,
                              struct booking_extras *extras)
{
    constexpr int MOVED_DAYS_MAX = 60;
    day_number today = day_of_instant(call->now);
    day_number last = today + call->series->bookable.opens_days + MOVED_DAYS_MAX;
    for (day_number day = today - MOVED_DAYS_MAX; day <= last; day++) {
        char id[CONTENT_ID_SIZE];
        struct session_plan plan;
        session_id_make(call->series->id, day, -1, id);
        if (!is_given(call, phone_in_name_date(call, day)) || str_equal(id, first)) {
            continue;
        }
        if (!catalogue_find_session(store_catalogue(call->store), id, &plan) ||
            !course_suits(plan.series) || extras->dates_n == BOOKING_DATES_MAX - 1) {
            phone_in_refuse(call, PHONE_IN_DATES, MSG_INTAKE_GONE);
        } else if (first[0] == '\0') {
            first = arena_strdup(call->arena, id);
        } else {
            extras->dates[extras->dates_n++] =
                (struct further_date){day, plan.starts_at, plan.ends_at};
        }
    }
    return first;
}

static void read_turn(struct phone_in *call, const struct session_plan *plan, instant *out)
{
    if (is_given(call, PHONE_IN_TURN) &&
        !str_to_int(get_tidy(call, PHONE_IN_TURN), plan->starts_at, plan->ends_at - 1, out)) {
        phone_in_refuse(call, PHONE_IN_TURN, MSG_INTAKE_GONE);
    }
}

void phone_in_read_collector(struct phone_in *call, struct intent_person *person)
{
    read_name(call, PHONE_IN_COLLECTOR, person->collector, sizeof person->collector);
    if (person->collector[0] != '\0' && person->phone[0] == '\0') {
        phone_in_refuse(call, PHONE_IN_PHONE, MSG_INTAKE_NEEDS_PHONE);
    }
}

static void read_event_answers(struct phone_in *call, struct draft *draft)
{
    const struct request_kind *form = call->series->form;
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        read_answer(call, &form->fields[i], false, &draft->answers[i]);
    }
    if (form != nullptr && draft_has_sealed(draft, form) &&
        !is_given(call, PHONE_IN_ANSWER_CONSENT)) {
        phone_in_refuse(call, PHONE_IN_ANSWER_CONSENT, MSG_OWN_QUESTION_NEEDS_CONSENT);
    }
}

void phone_in_read_booking(struct phone_in *call, struct draft *draft)
{
    const struct series *series = call->series;
    struct booking_extras dates = {};
    const char *session = read_dates(call, call->get(call, PHONE_IN_SESSION), &dates);
    struct session_plan plan;
    bool is_known = catalogue_find_session(store_catalogue(call->store), session, &plan) &&
                    str_equal(plan.series->id, series->id);
    call->series = series = is_known ? plan.series : series;
    draft_begin(draft, DRAFT_BOOKING, is_known ? session : "");
    draft->extras = dates;
    if (is_known) {
        read_turn(call, &plan, &draft->extras.turn_at);
    } else {
        phone_in_refuse(call, PHONE_IN_SESSION,
                        session[0] != '\0' ? MSG_INTAKE_GONE : MSG_FORM_REQUIRED);
    }
    read_seats(call, &draft->seats);
    if (is_known && series->is_room) {
        read_length(call, &plan, &draft->extras.slots);
    }
    read_room(call, &draft->extras);
    read_event_answers(call, draft);
    draft->extras.is_sharer = is_given(call, PHONE_IN_SHARER) && is_given(call, PHONE_IN_PHONE);
    draft->contact.is_shared = draft->extras.is_sharer;
    if (series->is_collected) {
        read_children(call, draft);
    }
}

/* ---- the caller ---- */

static void read_phone(struct phone_in *call, enum phone_need need, struct draft_contact *contact)
{
    const char *typed = get_tidy(call, PHONE_IN_PHONE), *notify = call->get(call, PHONE_IN_NOTIFY);
    contact->choice = PHONE_CHOICE_NONE;
    if (need == PHONE_NONE) {
        return;
    }
    if (need == PHONE_OPTIONAL && typed[0] == '\0') {
        if (notify[0] != '\0') {
            phone_in_refuse(call, PHONE_IN_PHONE, MSG_INTAKE_NOTIFY_NEEDS_PHONE);
        }
        return;
    }
    contact->choice = PHONE_CHOICE_GIVEN;
    if (str_equal(notify, "family")) {
        contact->way = NOTIFY_FAMILY;
    } else if (str_equal(notify, "text")) {
        contact->way = NOTIFY_TEXT;
    } else {
        contact->way = NOTIFY_OWN;
    }
    if (!phone_dial(typed, contact->phone)) {
        phone_in_refuse(call, PHONE_IN_PHONE,
                        typed[0] != '\0' ? MSG_INTAKE_BAD_PHONE : MSG_INTAKE_NEEDS_PHONE);
    } else if (draft_cannot_be_texted(contact)) {
        phone_in_refuse(call, PHONE_IN_PHONE, MSG_NOTIFY_TEXT_MOBILE);
    }
}

void phone_in_read_contact(struct phone_in *call, struct draft *draft)
{
    const struct catalogue *catalogue = store_catalogue(call->store);
    const struct contact_policy *policy =
        call->kind != nullptr ? &call->kind->contact : &call->series->contact;
    struct draft_contact *contact = &draft->contact;
    if (call->is_finding) {
        contact->choice = PHONE_CHOICE_NONE;
        return;
    }
    read_phone(call, policy->phone, contact);
    bool is_other = contact->is_shared && is_given(call, PHONE_IN_SHARER_NAME);
    if (phone_in_takes_name(call)) {
        read_name(call, is_other ? PHONE_IN_SHARER_NAME : PHONE_IN_NAME, contact->name,
                  sizeof contact->name);
    }
    for (size_t i = 0; policy->name == NAME_SURNAME && !is_other && i < catalogue->addresses_len;
         i++) {
        if (str_equal(catalogue->addresses[i].zh, call->get(call, PHONE_IN_ADDRESS))) {
            draft_set_address(draft, catalogue, (int)i);
        }
    }
    if (!draft_name_is_complete(contact, policy)) {
        phone_in_refuse(call, PHONE_IN_NAME, MSG_INTAKE_MISSING);
    }
}
