#include "service/intent/form_question.h"

#include "base/utf8.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/length.h"
#include "core/i18n/say.h"
#include "service/intent/field_limits.h"

/* A text that may be longer than this gets a box of several lines. */
constexpr int LINE_CHARACTERS = 60;

/* ---- choices ---- */

/* Returns the due time of an option that names an hour of the day, and otherwise 0. */
static instant find_hour(const struct form_setting *setting, const struct option *option)
{
    const struct station *station = catalogue_find_station(setting->as.catalogue, setting->station);
    if (station == nullptr || setting->kind == nullptr || option->urgency < 0) {
        return 0;
    }
    const struct term *term = &setting->kind->urgencies[option->urgency].term;
    return term->unit == TERM_SAME_DAY
               ? catalogue_due(setting->as.catalogue, station, term, setting->as.now)
               : 0;
}

/* Sorts the options that name an hour by their due time, so that this afternoon comes before
 * tomorrow morning. Other options keep their places. */
static void sort_by_hour(const struct form_setting *setting, struct form_choice *choices, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        for (size_t k = i; k > 0; k--) {
            struct form_choice later = choices[k - 1];
            instant due = find_hour(setting, choices[k].option);
            if (due == 0 || due >= find_hour(setting, later.option)) {
                break;
            }
            choices[k - 1] = choices[k];
            choices[k] = later;
        }
    }
}

static void list_options(struct form_question *question)
{
    const struct phrasing *as = &question->setting.as;
    const struct field *field = question->field;
    size_t n = field->options_len < DRAFT_OPTIONS_MAX ? field->options_len : DRAFT_OPTIONS_MAX;
    struct form_choice *choices = arena_array(as->arena, n + 1, sizeof *choices);
    for (size_t i = 0; i < n; i++) {
        choices[i] = (struct form_choice){.value = (int32_t)i,
                                          .option = &field->options[i],
                                          .label = text_in(field->options[i].name, as->lang)};
    }
    sort_by_hour(&question->setting, choices, n);
    question->choices = choices;
    question->choices_n = n;
}

static const char *name_day(const struct phrasing *as, day_number day)
{
    switch (day - day_of_instant(as->now)) {
    case 0:
        return say(as, MSG_DAY_TODAY);
    case 1:
        return say(as, MSG_DAY_TOMORROW);
    default:
        return text_weekday(as->lang, instant_of_day(day, 0));
    }
}

static void list_days(struct form_question *question)
{
    const struct phrasing *as = &question->setting.as;
    day_number days[FIELD_DAYS_MAX];
    size_t n = field_list_days(question->field, as->catalogue, question->setting.station,
                               day_of_instant(as->now), days);
    struct form_choice *choices = arena_array(as->arena, n + 1, sizeof *choices);
    for (size_t i = 0; i < n; i++) {
        choices[i] = (struct form_choice){
            .value = days[i],
            .label = text_date(as->arena, as->lang, instant_of_day(days[i], 0)),
            .line = name_day(as, days[i])};
    }
    question->choices = choices;
    question->choices_n = n;
}

struct form_choice form_question_name_halfday(const struct phrasing *as, int32_t bit)
{
    instant at = instant_of_day(day_of_instant(as->now) + bit / 2, 0);
    const char *day = text_day(as->arena, as->lang, at);
    const char *half = say(as, bit % 2 == 1 ? MSG_DAY_AFTERNOON : MSG_DAY_MORNING);
    if (bit / 2 > 1) {
        return (struct form_choice){.value = bit, .label = say(as, MSG_DAY_HALF, day, half)};
    }
    const char *near = text_day_near(as->arena, as->lang, at, as->now);
    return (struct form_choice){
        .value = bit, .label = say(as, MSG_DAY_HALF, near, half), .line = day};
}

static void list_halfdays(struct form_question *question)
{
    const struct phrasing *as = &question->setting.as;
    uint64_t offered =
        field_offer_halfdays(question->field, as->catalogue, question->setting.station, as->now);
    struct form_choice *choices = arena_array(as->arena, FIELD_HALFDAYS_MAX, sizeof *choices);
    for (int32_t bit = 0; bit < FIELD_HALFDAYS_MAX; bit++) {
        if (offered >> bit & 1) {
            choices[question->choices_n++] = form_question_name_halfday(as, bit);
        }
    }
    question->choices = choices;
}

/* ---- the question ---- */

static const char *say_hint(const struct phrasing *as, const struct field *field)
{
    if (!text_is_empty(field->hint)) {
        return text_in(field->hint, as->lang);
    }
    if (!field->is_required) {
        return say(as, MSG_FORM_OPTIONAL);
    }
    bool takes_many = field->kind == FIELD_HALFDAYS ||
                      (field->kind == FIELD_CHOICES && field_choices_least(field) == 1 &&
                       field_choices_most(field) > 1);
    return takes_many ? say(as, MSG_FORM_MANY) : nullptr;
}

static void add_limits(struct form_question *question)
{
    const struct phrasing *as = &question->setting.as;
    const struct field *field = question->field;
    switch (field->kind) {
    case FIELD_CHOICES:
        question->least = field_choices_least(field);
        question->most = field_choices_most(field);
        if (question->least > 1 || (size_t)question->most < field->options_len) {
            question->limit = say(as, MSG_INTAKE_HOW_MANY, question->least, question->most);
        }
        break;
    case FIELD_NUMBER:
        question->least = field->min;
        question->most = field_number_most(field);
        question->limit = say(as, MSG_FORM_NUMBER_RANGE, question->least, question->most);
        break;
    case FIELD_TEXT:
        question->most = field_text_most(field);
        question->has_lines = question->most > LINE_CHARACTERS;
        break;
    case FIELD_PLACE:
        question->most = PLACE_WORDS_CHARACTERS;
        break;
    case FIELD_CHOICE:
    case FIELD_DATE:
    case FIELD_HALFDAYS:
    case FIELD_KIND_COUNT:
        break;
    }
}

struct form_question form_question_describe(const struct form_setting *setting,
                                            const struct field *field)
{
    const struct phrasing *as = &setting->as;
    struct form_question question = {.setting = *setting,
                                     .field = field,
                                     .label = text_in(field->label, as->lang),
                                     .hint = say_hint(as, field),
                                     .is_optional = !field->is_required};
    add_limits(&question);
    if (field->kind == FIELD_DATE) {
        list_days(&question);
    } else if (field->kind == FIELD_HALFDAYS) {
        list_halfdays(&question);
    } else {
        list_options(&question);
    }
    if ((field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS) && question.choices_n == 0) {
        question.no_choice =
            say(as, field->is_required ? MSG_CLOSURE_NO_DAYS : MSG_CLOSURE_NO_DAYS_OPTIONAL);
    }
    return question;
}

const char *form_question_say_help(const struct form_question *question)
{
    if (question->hint == nullptr || question->limit == nullptr) {
        return question->hint != nullptr ? question->hint : question->limit;
    }
    const struct phrasing *as = &question->setting.as;
    if (question->field->kind == FIELD_NUMBER) {
        return text_join(as->arena, as->lang, (const char *[]){question->limit, question->hint}, 2);
    }
    return arena_printf(as->arena, "%s · %s", question->hint, question->limit);
}

bool form_asks_unit(const struct request_kind *kind, const struct field *field)
{
    return field->place == PLACE_DOOR ||
           (field->place == PLACE_BUILDING && kind != nullptr && kind->is_joinable);
}

/* ---- checks ---- */

const char *form_check_text(const struct phrasing *as, const char *text, int32_t most)
{
    size_t fitting = field_text_count_fitting(text, most), n = utf8_count(text);
    return n > fitting ? say(as, MSG_LENGTH_TOO_LONG, n, fitting) : nullptr;
}

const char *form_check_name(const struct phrasing *as, const char *name)
{
    size_t n = utf8_count(name);
    return n > PERSON_NAME_CHARACTERS ? say(as, MSG_LENGTH_TOO_LONG, n, PERSON_NAME_CHARACTERS)
                                      : nullptr;
}

static enum msg ask_for_answer(const struct field *field, const struct draft_answer *answer)
{
    switch (field->kind) {
    case FIELD_TEXT:
        return MSG_FORM_REQUIRED_TEXT;
    case FIELD_NUMBER:
        return MSG_INTAKE_MISSING;
    case FIELD_PLACE:
        return answer->place.is_in_words ? MSG_FORM_REQUIRED_TEXT : MSG_FORM_REQUIRED_PLACE;
    default:
        return MSG_FORM_REQUIRED;
    }
}

const char *form_question_check(const struct form_question *question,
                                const struct draft_answer *answer)
{
    const struct phrasing *as = &question->setting.as;
    const struct field *field = question->field;
    if (!draft_answer_is_given(answer, field)) {
        if (question->is_optional) {
            return nullptr;
        }
        return question->least > 1 && field->kind == FIELD_CHOICES
                   ? question->limit
                   : say(as, ask_for_answer(field, answer));
    }
    if (draft_answer_keeps_limits(answer, field)) {
        return nullptr;
    }
    switch (field->kind) {
    case FIELD_TEXT:
        return form_check_text(as, answer->text, question->most);
    case FIELD_PLACE:
        return form_check_text(as, answer->place.words, question->most);
    case FIELD_NUMBER:
        return say(as, MSG_INTAKE_RANGE, question->least, question->most);
    default:
        return question->limit;
    }
}
