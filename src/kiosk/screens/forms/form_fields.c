#include "kiosk/screens/forms/form.h"

#include <string.h>

#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/answers.h"

/* The questions of a form, as they are put: one function for each kind of field. */

/* What was answered is said aloud only where anybody may know it. */
static enum secrecy secrecy_of(const struct field *field)
{
    return field->class == FIELD_CLASS_OPEN ? SECRECY_NONE : SECRECY_VALUE;
}

const char *form_how_many(const struct canvas *canvas, const struct field *field)
{
    if (field->kind != FIELD_CHOICES || field_choices_least(field) <= 1) {
        return NULL;
    }
    return TF(canvas, MSG_INTAKE_HOW_MANY, TN(canvas, field_choices_least(field)),
              TN(canvas, field_choices_most(field)));
}

const char *form_field_hint(const struct canvas *canvas, const struct field *field)
{
    if (!text_is_empty(field->hint)) {
        return canvas_text(canvas, field->hint);
    }
    if (!field->is_required) {
        return T(canvas, MSG_FORM_OPTIONAL);
    }
    const char *how_many = form_how_many(canvas, field);
    return field->kind == FIELD_CHOICES && !how_many ? T(canvas, MSG_FORM_MANY) : how_many;
}

/* What was chosen of it, or what is promised to who chooses it: an hour of the day by its date. */
static const char *option_line(const struct canvas *canvas, const struct request_kind *kind,
                               const struct field *field, size_t index)
{
    const struct draft_answer *answer = &canvas->app->visit.draft.answers[field - kind->fields];
    const struct option *detail = draft_detail(answer, field, index);
    int32_t which = field->options[index].urgency;
    if (detail) {
        return canvas_text(canvas, detail->name);
    }
    const struct urgency *urgency = which >= 0 ? &kind->urgencies[which] : NULL;
    const char *due =
        urgency && !glance_has_reconnected(canvas->app) ? urgency_due_words(canvas, urgency) : NULL;
    return due && urgency->term.unit != TERM_SAME_DAY
               ? promise_say(canvas->app, urgency, canvas->lang, canvas->arena)
               : due;
}

void form_details_put(const struct canvas *canvas, struct column *column, const struct field *field,
                      const struct option *option)
{
    struct choice *choices = arena_array(canvas->arena, option->details_len, sizeof *choices);
    for (size_t i = 0; i < option->details_len; i++) {
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "detail.%s", option->details[i].id),
                    .action = {ACT_CHOOSE, (int64_t)i, field->id},
                    .secrecy = secrecy_of(field)},
            .kind = CHOICE_RADIO,
            .label = canvas_text(canvas, option->details[i].name)};
    }
    column_choices(column, choices, option->details_len, 1);
}

/* When it is due by an option that names an hour of the day; else 0. */
static instant hour_due(const struct app *app, const struct request_kind *kind,
                        const struct option *option)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, app->setup.station);
    const struct term *term = option->urgency >= 0 ? &kind->urgencies[option->urgency].term : NULL;
    return station && term && term->unit == TERM_SAME_DAY
               ? catalogue_due(catalogue, station, term, app->setup.now)
               : 0;
}

/* This afternoon comes before tomorrow morning. Other options keep their places. */
static void sort_by_hour(const struct app *app, const struct request_kind *kind,
                         const struct field *field, struct choice *choices, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        for (size_t k = i; k > 0; k--) {
            struct choice later = choices[k - 1];
            instant due = hour_due(app, kind, &field->options[choices[k].tap.action.arg]);
            if (due == 0 || due >= hour_due(app, kind, &field->options[later.tap.action.arg])) {
                break;
            }
            choices[k - 1] = choices[k];
            choices[k] = later;
        }
    }
}

static void put_options(const struct canvas *canvas, struct column *column,
                        const struct request_kind *kind, const struct field *field,
                        const struct draft_answer *answer)
{
    struct choice *choices = arena_array(canvas->arena, 64, sizeof *choices);
    size_t n = 0, longest = 0;
    bool has_lines = false;
    for (size_t i = 0; i < field->options_len && i < 64; i++) {
        const char *label = canvas_text(canvas, field->options[i].name);
        longest = strlen(label) > longest ? strlen(label) : longest;
        choices[n++] = (struct choice){
            .tap = {.id =
                        arena_printf(canvas->arena, "field.%s.%s", field->id, field->options[i].id),
                    .action = {ACT_CHOOSE, (int64_t)i, field->id},
                    .state = answer->chosen & (UINT64_C(1) << i) ? TAP_CHOSEN : TAP_NORMAL,
                    .secrecy = secrecy_of(field)},
            .kind = field->kind == FIELD_CHOICE ? CHOICE_RADIO : CHOICE_CHECK,
            .label = label,
            .line = option_line(canvas, kind, field, i),
        };
        has_lines = has_lines || field->options[i].urgency >= 0;
    }
    sort_by_hour(canvas->app, kind, field, choices, n);
    bool is_short =
        longest <= 15 && n > 2 && !has_lines && canvas->app->visit.type_scale == SCALE_NORMAL;
    column_choices(column, choices, n, is_short ? 3 : 2);
}

int32_t form_number_now(const struct field *field, const struct draft_answer *answer)
{
    return answer->has_number ? answer->number : field->min;
}

static void put_number(const struct canvas *canvas, struct column *column,
                       const struct field *field, const struct draft_answer *answer)
{
    int32_t number = form_number_now(field, answer);
    bool is_open = !field->is_required && !answer->has_number;
    const char *hint = form_field_hint(canvas, field);
    const char *lines[] = {TF(canvas, MSG_FORM_NUMBER_RANGE, TN(canvas, field->min),
                              TN(canvas, field_number_most(field))),
                           hint};
    struct stepper stepper = {
        .less = {.id = arena_printf(canvas->arena, "field.%s.less", field->id),
                 .action = {ACT_FEWER, 0, field->id},
                 .state = number > field->min || (!field->is_required && !is_open) ? TAP_NORMAL
                                                                                   : TAP_DISABLED},
        .more = {.id = arena_printf(canvas->arena, "field.%s.more", field->id),
                 .action = {ACT_ADD, 0, field->id},
                 .state = number < field_number_most(field) ? TAP_NORMAL : TAP_DISABLED},
        .secrecy = secrecy_of(field) == SECRECY_NONE ? SECRECY_NONE : SECRECY_ALL,
        .less_name = T(canvas, MSG_FORM_FEWER),
        .more_name = T(canvas, MSG_FORM_ADD),
        .label = canvas_text(canvas, field->label),
        .line = text_join(canvas->arena, canvas->lang, lines, hint ? 2 : 1),
        .number = is_open ? "?" : TN(canvas, number),
        .id = arena_printf(canvas->arena, "field.%s", field->id),
    };
    column_put(column, input_stepper, &stepper);
}

/* A long closure leaves no day to choose. */
static void put_days(const struct canvas *canvas, struct column *column, const struct field *field,
                     const struct choice *choices, size_t n, int columns)
{
    if (n == 0) {
        enum msg words = field->is_required ? MSG_CLOSURE_NO_DAYS : MSG_CLOSURE_NO_DAYS_OPTIONAL;
        column_banner(column, &(struct banner){TONE_BLUE, "calendar", T(canvas, words), NULL});
    } else {
        column_choices(column, choices, n, columns);
    }
}

static void put_dates(const struct canvas *canvas, struct column *column, const struct field *field,
                      const struct draft_answer *answer)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const char *station = canvas->app->setup.station;
    day_number today = day_of_instant(canvas->app->setup.now);
    day_number days[FIELD_DAYS_MAX];
    size_t n = field_list_days(field, catalogue, station, today, days);
    struct choice *choices = arena_array(canvas->arena, FIELD_DAYS_MAX, sizeof *choices);
    for (size_t i = 0; i < n; i++) {
        int32_t d = days[i] - today;
        instant at = instant_of_day(today + d, 0);
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "field.%s.%d", field->id, (int)d),
                    .action = {ACT_DAY, today + d, field->id},
                    .state = answer->day == today + d ? TAP_CHOSEN : TAP_NORMAL,
                    .secrecy = secrecy_of(field)},
            .kind = CHOICE_RADIO,
            .label = text_date(canvas->arena, canvas->lang, at),
            .line = d < 2 ? T(canvas, d ? MSG_DAY_TOMORROW : MSG_DAY_TODAY)
                          : text_weekday(canvas->lang, at),
        };
    }
    put_days(canvas, column, field, choices, n, 3);
}

static struct choice halfday_choice(const struct canvas *canvas, const struct field *field, int bit,
                                    int number, enum tap_state state)
{
    instant now = canvas->app->setup.now, at = instant_of_day(day_of_instant(now) + bit / 2, 0);
    return (struct choice){
        .tap = {.id = arena_printf(canvas->arena, "field.%s.%d", field->id, number),
                .action = {ACT_CHOOSE, bit, field->id},
                .state = state,
                .secrecy = secrecy_of(field)},
        .kind = CHOICE_CHECK,
        .label = TF(canvas, MSG_DAY_HALF,
                    bit < 4 ? text_day_near(canvas->arena, canvas->lang, at, now)
                            : text_day(canvas->arena, canvas->lang, at),
                    T(canvas, bit % 2 ? MSG_DAY_AFTERNOON : MSG_DAY_MORNING)),
        .line = bit < 4 ? text_day(canvas->arena, canvas->lang, at) : NULL,
    };
}

/* Each day has a row. Ids count the days on which the service comes. A half day that was chosen
 * while it was offered stays, so that it can be taken back. */
static void put_halfdays(const struct canvas *canvas, struct column *column,
                         const struct field *field, const struct draft_answer *answer)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const char *station = canvas->app->setup.station;
    instant now = canvas->app->setup.now;
    uint64_t shown = field_offer_halfdays(field, catalogue, station, now) | answer->chosen;
    struct choice *choices = arena_array(canvas->arena, FIELD_HALFDAYS_MAX, sizeof *choices);
    int32_t first = field_first_day(field, catalogue, station, day_of_instant(now));
    size_t n = 0;
    for (int bit = 0, number = 0; bit < FIELD_HALFDAYS_MAX; bit++) {
        int day = bit / 2;
        bool has_row = (shown >> (2 * day) & 3) != 0;
        if (has_row) {
            enum tap_state state = answer->chosen >> bit & 1 ? TAP_CHOSEN
                                   : shown >> bit & 1        ? TAP_NORMAL
                                                             : TAP_DISABLED;
            choices[n++] = halfday_choice(canvas, field, bit, number, state);
        }
        number += has_row || (day >= first && field_find_halves(field, catalogue, station,
                                                                day_of_instant(now) + day) != 0);
    }
    put_days(canvas, column, field, choices, n, 2);
}

void form_field_put(const struct canvas *canvas, struct column *column,
                    const struct request_kind *kind, size_t index, enum form_heading heading)
{
    const struct field *field = &kind->fields[index];
    const struct draft_answer *answer = &canvas->app->visit.draft.answers[index];
    bool has_heading = heading == FORM_HEADED && field->kind != FIELD_NUMBER;
    if (has_heading) {
        column_section(column, canvas_text(canvas, field->label), form_field_hint(canvas, field));
    }
    /* The question, and what is chosen of a place so far, stand with the title. */
    if (field->kind != FIELD_PLACE) {
        column_content(column);
    }
    if (has_heading) {
        column_gap(column, style_px(&canvas->app->style, 16));
    } else if (field->kind == FIELD_NUMBER) {
        column_space(column);
    }
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        put_options(canvas, column, kind, field, answer);
        break;
    case FIELD_NUMBER:
        put_number(canvas, column, field, answer);
        break;
    case FIELD_DATE:
        put_dates(canvas, column, field, answer);
        break;
    case FIELD_HALFDAYS:
        put_halfdays(canvas, column, field, answer);
        break;
    case FIELD_TEXT:
        form_text_put(canvas, column, field, answer);
        break;
    case FIELD_PLACE:
        if (answer->note_s > 0) {
            form_text_put(canvas, column, field, answer);
        } else {
            place_put(canvas, column, field, &answer->place);
        }
        break;
    case FIELD_KIND_COUNT:
        break;
    }
}
