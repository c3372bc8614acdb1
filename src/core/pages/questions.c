/* A form or a filter as a kiosk shows it: one question a screen, and then the answers as rows. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/steps.h"
#include "core/pages/table.h"

constexpr int DATE_DIGITS = 8;
constexpr int TIME_DIGITS = 4;
constexpr int ROOM_FOR_PAGE_STEP = 8;

/* The form as the feature built it, before it is split into questions. */
struct asking {
    struct ledger_call *call;
    struct outline form;
    const char *base; /* the path of the form's page */
};

static bool is_choice(const struct ledger_field *field)
{
    return field->kind == LEDGER_FIELD_ONE || field->kind == LEDGER_FIELD_SEVERAL;
}

static const struct ledger_field *field_at(const struct outline *form, size_t i)
{
    const struct outline_part *part = &form->parts[i];
    return part->kind == OUTLINE_FIELD && !part->is_for_browser ? part->field : nullptr;
}

static const char *lead_to(const struct asking *asking, enum form_move move,
                           const struct ledger_field *to)
{
    return kept_path(asking->call, &asking->form, asking->base, move, to, nullptr, nullptr);
}

static bool can_ask(struct ledger_call *call, const struct ledger_field *field)
{
    if (is_choice(field)) {
        return field->options_len > 0;
    }
    return field->kind != LEDGER_FIELD_SECRET &&
           kept_has_room(call, kept_name(call, field->name), field->most);
}

/* Returns whether the kiosk asks for this field without staff tapping it. That is so for an empty
 * required field. An optional field with `is_prompted` is asked for only in a new record, so that
 * staff who change a record are not asked for everything that it lacks. */
static bool is_prompted(const struct asking *asking, const struct ledger_field *field)
{
    bool is_wanted = field->is_prompted;
    for (size_t i = 0; i < asking->form.n; i++) {
        const struct ledger_field *one = field_at(&asking->form, i);
        is_wanted = is_wanted && (one == nullptr || one->is_default || one->stored[0] == '\0');
    }
    return field->stored[0] == '\0' && (!field->is_optional || is_wanted);
}

static const struct ledger_field *find_due(const struct asking *asking)
{
    for (size_t i = 0; i < asking->form.n; i++) {
        const struct ledger_field *field = field_at(&asking->form, i);
        if (field != nullptr &&
            (field->error != nullptr || (is_prompted(asking, field) && !field->is_answered)) &&
            can_ask(asking->call, field)) {
            return field;
        }
    }
    return nullptr;
}

/* Returns the path of the last question that was asked before the field `next`, which may be
 * NULL. */
static const char *lead_back(const struct asking *asking, const struct ledger_field *next)
{
    const struct ledger_field *last = nullptr;
    for (size_t i = 0; i < asking->form.n; i++) {
        const struct ledger_field *field = field_at(&asking->form, i);
        if (field != nullptr && field == next) {
            break;
        }
        last = field != nullptr && is_prompted(asking, field) && field->is_answered ? field : last;
    }
    return last != nullptr ? lead_to(asking, FORM_BACK, last) : asking->call->page.up;
}

/* ---- one question ---- */

static void begin_question(struct ledger_call *call, const char *title, const char *line,
                           const char *path, const char *up)
{
    (void)steps_restart(call);
    ledger_title(call, title, line);
    ledger_keep(call);
    call->page.path = path;
    call->page.up = up;
    call->page.paper.title = nullptr;
    call->steps->has_window = false;
}

/* Adds the control for one option. It is disabled if the choices so far, which are stored in the
 * path, leave no room for one more. */
static void add_option(struct ledger_call *call, const struct ledger_field *field, size_t i,
                       const char *go)
{
    const struct ledger_option *option = &field->options[i];
    const char *id = LP(call, "%s.%s", field->name, option->id);
    bool is_chosen = ledger_value_has(field->value, option->id);
    bool is_tick = field->kind == LEDGER_FIELD_SEVERAL;
    bool fits = strlen(go) + ROOM_FOR_PAGE_STEP < LEDGER_PATH_SIZE;
    enum outline_state state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN;
    if (option->is_disabled || !fits) {
        state = OUTLINE_DISABLED;
    }
    const char *tag = nullptr;
    if (is_tick) {
        tag = say(call, is_chosen ? MSG_FORM_YES : MSG_FORM_NO);
    }
    ledger_add(call, (struct outline_part){
                         .kind = is_tick ? OUTLINE_ROW : OUTLINE_CHOICE,
                         .id = strlen(id) < CONTENT_ID_SIZE ? id : LP(call, "option.%zu", i),
                         .label = option->label,
                         .line = fits ? option->line : say(call, MSG_FIELDS_KIOSK_FULL),
                         .tag = tag,
                         .state = state,
                         .is_personal = call->page.has_opened,
                         .go = go});
}

static void add_none(struct ledger_call *call, const struct ledger_field *field, const char *label,
                     bool is_chosen, const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_CHOICE,
                                           .id = LP(call, "%s-none", field->name),
                                           .label = label,
                                           .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                           .go = go});
}

static const char *toggle(struct ledger_call *call, const struct ledger_field *field, size_t at)
{
    const char *value = "";
    for (size_t i = 0; i < field->options_len; i++) {
        const char *id = field->options[i].id;
        if (ledger_value_has(field->value, id) != (i == at)) {
            value = value[0] != '\0' ? LP(call, "%s,%s", value, id) : id;
        }
    }
    return value;
}

static void ask_choice(const struct asking *asking, const struct ledger_field *field,
                       enum form_move move)
{
    struct ledger_call *call = asking->call;
    bool is_several = field->kind == LEDGER_FIELD_SEVERAL;
    for (size_t i = 0; i < field->options_len; i++) {
        add_option(call, field, i,
                   kept_path(call, &asking->form, asking->base, is_several ? move : FORM_NEXT,
                             is_several ? field : nullptr, field,
                             is_several ? toggle(call, field, i) : field->options[i].id));
    }
    const char *on = kept_path(call, &asking->form, asking->base, FORM_NEXT, nullptr, field,
                               is_several ? field->value : "");
    if (is_several) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = LP(call, "%s-done", field->name),
                                               .icon = "check",
                                               .label = say(call, MSG_FIELDS_NEXT),
                                               .go = on});
    } else if (field->is_optional) {
        add_none(call, field, say(call, MSG_FIELDS_NONE),
                 field->is_answered && field->value[0] == '\0', on);
    }
}

static const char *keep_digits(struct ledger_call *call, const char *text)
{
    char *digits = arena_strdup(call->arena, text), *to = digits;
    for (; *text != '\0'; text++) {
        if (*text >= '0' && *text <= '9') {
            *to++ = *text;
        }
    }
    *to = '\0';
    return digits;
}

static enum ledger_input_kind choose_input(const struct ledger_field *field)
{
    switch (field->kind) {
    case LEDGER_FIELD_NUMBER:
        return LEDGER_NUMBER;
    case LEDGER_FIELD_PHONE:
        return LEDGER_PHONE;
    default:
        return LEDGER_TEXT;
    }
}

static void ask_text(const struct asking *asking, const struct ledger_field *field)
{
    struct ledger_call *call = asking->call;
    struct ledger_input input = {.kind = choose_input(field),
                                 .name = kept_name(call, field->name),
                                 .text = field->value,
                                 .most = field->most,
                                 .is_optional = field->is_optional,
                                 .then = lead_to(asking, FORM_NEXT, nullptr)};
    if (field->kind == LEDGER_FIELD_DATE || field->kind == LEDGER_FIELD_TIME) {
        bool is_date = field->kind == LEDGER_FIELD_DATE;
        input.kind = LEDGER_NUMBER;
        input.most = is_date ? DATE_DIGITS : TIME_DIGITS;
        input.text = keep_digits(call, field->value);
        struct date today = date_of_day(day_of_instant(call->now));
        call->page.outline.line =
            is_date ? say(call, MSG_MOMENT_DAY_DIGITS, LP(call, "%02d%02d", today.month, today.day))
                    : say(call, MSG_FIELDS_TIME_HINT);
    }
    call->page.input = input;
}

static void ask_field(const struct asking *asking, const struct ledger_field *field,
                      enum form_move move)
{
    struct ledger_call *call = asking->call;
    /* No error is shown for an empty field the first time that it is asked for. */
    bool is_wrong = field->error != nullptr && (field->is_answered || field->stored[0] != '\0');
    /* If the field's value is invalid, the Back button leads to the form's summary of all answers,
     * because the mistake may have to be corrected in another field. */
    if (move == FORM_NEXT) {
        move = is_wrong ? FORM_EDIT : FORM_BACK;
    }
    const char *up =
        move == FORM_EDIT ? lead_to(asking, FORM_ANSWERS, nullptr) : lead_back(asking, field);
    const char *line = field->hint == nullptr && field->is_optional && !is_choice(field)
                           ? say(call, MSG_FIELDS_OPTIONAL)
                           : field->hint;
    begin_question(call, field->label, line, lead_to(asking, move, field), up);
    if (is_wrong) {
        ledger_add(call, (struct outline_part){.tone = OUTLINE_WRONG,
                                               .label = field->error,
                                               .is_personal = call->page.has_opened});
    }
    if (is_choice(field)) {
        ask_choice(asking, field, move);
    } else {
        ask_text(asking, field);
    }
}

static void ask_filter(struct ledger_call *call, const struct ledger_field *field)
{
    const char *list = call->page.path, *bare = call->page.bare_path;
    if (!is_choice(field)) {
        begin_question(call, field->label, nullptr, LP(call, "%s" STEP_SEARCH, list), list);
        call->page.input = (struct ledger_input){.kind = LEDGER_TEXT,
                                                 .name = field->name,
                                                 .text = field->value,
                                                 .most = field->most,
                                                 .is_optional = true,
                                                 .then = list};
        return;
    }
    begin_question(call, field->label, nullptr, LP(call, "%s" STEP_CHOOSE "%s", list, field->name),
                   list);
    add_none(call, field, field->hint, field->value[0] == '\0',
             ledger_filtered(call, bare, field->name, ""));
    for (size_t i = 0; i < field->options_len; i++) {
        add_option(call, field, i, ledger_filtered(call, bare, field->name, field->options[i].id));
    }
}

bool questions_ask(struct ledger_call *call)
{
    const struct ledger_steps *steps = call->steps;
    struct asking asking = {call, call->page.outline, call->page.path};
    for (size_t i = 0; i < asking.form.n; i++) {
        const struct ledger_field *field = asking.form.parts[i].field;
        if (asking.form.parts[i].kind == OUTLINE_FILTER && steps->chosen_filter != nullptr &&
            str_equal(steps->chosen_filter, is_choice(field) ? field->name : "")) {
            ask_filter(call, field);
            return true;
        }
        if (field_at(&asking.form, i) != nullptr && str_equal(field->name, steps->field) &&
            (steps->move == FORM_EDIT || steps->move == FORM_BACK) && can_ask(call, field)) {
            ask_field(&asking, field, steps->move);
            return true;
        }
    }
    const struct ledger_field *due = steps->move != FORM_ANSWERS ? find_due(&asking) : nullptr;
    if (due != nullptr) {
        ask_field(&asking, due, FORM_NEXT);
    }
    return due != nullptr;
}

/* ---- the answers ---- */

static const char *say_value(struct ledger_call *call, const struct ledger_field *field)
{
    const char *said = is_choice(field) ? "" : field->value;
    for (size_t i = 0; i < field->options_len; i++) {
        const char *label = field->options[i].label;
        if (ledger_value_has(field->value, field->options[i].id)) {
            said = said[0] != '\0' ? LP(call, "%s \xc2\xb7 %s", said, label) : label;
        }
    }
    return said;
}

static void turn_field(const struct asking *asking, struct outline_part *part)
{
    struct ledger_call *call = asking->call;
    const struct ledger_field *field = part->field;
    const char *value = field->kind != LEDGER_FIELD_SECRET ? say_value(call, field) : "";
    bool is_open = can_ask(call, field);
    const char *remark = field->error;
    if (!is_open && !is_choice(field)) {
        remark = field->kind == LEDGER_FIELD_SECRET ? say(call, MSG_FIELDS_AT_PC)
                                                    : say(call, MSG_FIELDS_KIOSK_FULL);
    }
    part->kind = OUTLINE_ROW;
    part->is_personal = value[0] != '\0' || field->error != nullptr;
    part->icon = field->error != nullptr ? "alert" : nullptr;
    if (remark == nullptr) {
        part->line = value[0] != '\0' ? value : say(call, MSG_FIELDS_EMPTY);
    } else {
        part->line = value[0] == '\0' ? remark : LP(call, "%s \xc2\xb7 %s", value, remark);
    }
    part->go = is_open ? lead_to(asking, FORM_EDIT, field) : nullptr;
}

static void turn_filter(struct ledger_call *call, struct outline_part *part)
{
    const struct ledger_field *field = part->field;
    bool is_set = field->value[0] != '\0';
    part->kind = OUTLINE_TOOL;
    part->icon = is_choice(field) ? "down" : "search";
    if (is_set) {
        part->label = say_value(call, field);
    } else {
        part->label = is_choice(field) ? field->hint : field->label;
    }
    part->is_personal = is_set && (!is_choice(field) || call->page.has_opened);
    part->state = is_set ? OUTLINE_CHOSEN : OUTLINE_PLAIN;
    part->go = is_choice(field) ? LP(call, "%s" STEP_CHOOSE "%s", call->page.path, field->name)
                                : LP(call, "%s" STEP_SEARCH, call->page.path);
}

static void turn_submit(const struct asking *asking, struct outline_part *part, bool is_good)
{
    const struct ledger_deed *deed = part->deed;
    if (!is_good) {
        part->deed = nullptr;
        part->go = find_due(asking) != nullptr ? lead_to(asking, FORM_NEXT, nullptr) : nullptr;
    } else if (part->go != nullptr) {
        part->go =
            kept_path(asking->call, &asking->form, part->go, FORM_NEXT, nullptr, nullptr, nullptr);
    } else if (deed != nullptr &&
               /* After the action, the form's path without any encoded choices is opened, so that
                * the form begins empty the next time. */
               deed->then == nullptr) {
        struct ledger_deed *copy = arena_alloc(asking->call->arena, sizeof *copy);
        *copy = *deed;
        copy->then = asking->base;
        part->deed = copy;
    }
    part->state = part->go == nullptr && part->deed == nullptr ? OUTLINE_DISABLED : part->state;
}

void questions_sum_up(struct ledger_call *call)
{
    bool is_good = ledger_form_is_good(call), has_field = false;
    struct asking asking = {call, steps_restart(call), call->page.path};
    for (size_t i = 0; i < asking.form.n; i++) {
        struct outline_part part = asking.form.parts[i];
        has_field = has_field || part.kind == OUTLINE_FIELD;
        if (part.kind == OUTLINE_FIELD) {
            turn_field(&asking, &part);
        } else if (part.kind == OUTLINE_FILTER) {
            turn_filter(call, &part);
        } else if (part.submits) {
            turn_submit(&asking, &part, is_good);
        }
        ledger_add(call, part);
    }
    if (has_field) {
        call->page.up = lead_back(&asking, nullptr);
        call->page.path = lead_to(&asking, FORM_ANSWERS, nullptr);
    }
}
