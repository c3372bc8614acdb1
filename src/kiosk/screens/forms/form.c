#include "kiosk/screens/forms/form.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "base/wipe.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/length.h"
#include "core/staff/complaint.h"
#include "kiosk/app/card.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/riders/riders.h"
#include "service/intent/by_service.h"

/* The form of any request or event, from content: a question a page. What is answered by one touch
 * leads on. The location's ref is the request's kind, or the session that the draft books. */

static bool is_for_event(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    return draft->kind == DRAFT_BOOKING && str_equal(draft->ref, app_location(app)->ref);
}

/* NULL: content has it no more, or it has no questions. */
static const struct request_kind *kind_of(const struct app *app)
{
    const struct request_kind *kind =
        is_for_event(app) ? draft_find_form(&app->visit.draft, app->setup.catalogue)
                          : catalogue_find_request(app->setup.catalogue, app_location(app)->ref);
    return kind && kind->fields_len > 0 ? kind : NULL;
}

static bool is_between(struct form_page page)
{
    return page.kind == PAGE_CONSENT || page.kind == PAGE_ALIKE;
}

static bool types(const struct app *app)
{
    const struct request_kind *kind = kind_of(app);
    if (!kind || form_page_shown(app, kind).kind != PAGE_QUESTION) {
        return false;
    }
    size_t field = form_page_shown(app, kind).field;
    const struct draft_answer *answer = &app->visit.draft.answers[field];
    return (kind->fields[field].kind == FIELD_TEXT || answer->place.is_in_words) &&
           answer->note_s == 0;
}

/* The question whose door is being typed as digits, or NULL. */
static const struct field *find_door(const struct app *app)
{
    const struct request_kind *kind = kind_of(app);
    if (kind == NULL || form_page_shown(app, kind).kind != PAGE_QUESTION) {
        return NULL;
    }
    size_t i = form_page_shown(app, kind).field;
    return door_is_typed(app, &kind->fields[i], &app->visit.draft.answers[i].place)
               ? &kind->fields[i]
               : NULL;
}

static void load(struct app *app)
{
    const struct request_kind *kind = kind_of(app);
    struct draft *draft = &app->visit.draft;
    if (!kind) {
        return;
    }
    if (is_for_event(app)) {
        if (draft->questions == 0) {
            draft_note_questions(draft, kind);
        }
    } else if (draft->kind != DRAFT_REQUEST || !str_equal(draft->ref, kind->id)) {
        draft_begin_request(draft, kind);
    }
    card_fill_draft(app);
    if (flow_page(app_location(app)) == 0 || draft->resume > 0) {
        form_open(app, kind);
    }
    if (kind->is_joinable) {
        sighting_load(app);
    }
    struct form_page page = form_page_shown(app, kind);
    if (page.kind == PAGE_QUESTION && place_needs_words(app, &kind->fields[page.field]) &&
        !draft_has_begun(&draft->answers[page.field])) {
        draft->answers[page.field].place = (struct draft_place){
            .way = kind->fields[page.field].place == PLACE_SPOT ? PLACE_WAY_NONE : PLACE_WAY_HOME,
            .is_in_words = true};
    }
    if (types(app) || find_door(app) != NULL) {
        str_copy(app->visit.focus, sizeof app->visit.focus,
                 kind->fields[form_page_shown(app, kind).field].id);
    }
}

/* ---- page ---- */

static void put_title(const struct canvas *canvas, struct column *column,
                      const struct form_question *question)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind = question->setting.kind;
    const struct field *field = question->field;
    const char *name =
        canvas_text(canvas, by_service_name(&app->visit.draft, kind, app->setup.catalogue));
    const char *hint = form_question_say_help(question);
    const char *readers = field->kind == FIELD_TEXT
                              ? complaint_say_readers(app->setup.store, kind, app->setup.station,
                                                      canvas->lang, canvas->arena)
                              : NULL;
    if (field->kind == FIELD_NUMBER) { /* its stepper asks */
        column_title(column, name, NULL);
    } else if (readers != NULL) {
        column_title(column, question->label,
                     hint ? arena_printf(canvas->arena, "%s · %s", hint, readers) : readers);
    } else {
        column_title(column, question->label,
                     hint ? arena_printf(canvas->arena, "%s · %s", name, hint) : name);
    }
    column_gap(column, style_px(&canvas->app->style, 16));
}

/* The list of things with details that led here at once; -1: the page before is none. */
static int list_before(const struct app *app, const struct request_kind *kind, size_t field)
{
    while (field-- > 0) {
        const struct field *before = &kind->fields[field];
        if (!draft_applies(&app->visit.draft, kind, field)) {
            continue;
        }
        bool is_list = before->kind == FIELD_CHOICES && before->options_len > 0 &&
                       before->options[0].details_len > 0 &&
                       draft_is_answered(&app->visit.draft, kind, field);
        return is_list && !flow_is_edit(app_location(app)) ? (int)field : -1;
    }
    return -1;
}

static void put_list(const struct canvas *canvas, struct column *column,
                     const struct request_kind *kind, size_t list)
{
    const struct field *field = &kind->fields[list];
    bool was_skipped = canvas->app->visit.draft.answers[list].is_settled;
    const struct button more = {
        .tap = {.id = "form.more",
                .action = {was_skipped ? ACT_EDIT : ACT_BACK, (int64_t)list, NULL}},
        .label = T(canvas, MSG_FORM_ONE_MORE),
        .icon = "plus",
        .size = BUTTON_INLINE};
    struct fact fact = {.icon = "check",
                        .label = canvas_text(canvas, field->label),
                        .value = answer_words(canvas, kind, list),
                        .button = &more,
                        .secrecy = field->class == FIELD_CLASS_OPEN ? SECRECY_NONE : SECRECY_VALUE};
    column_facts(column, FACTS_STACKED, &fact, 1);
}

/* Shows the answers that a service has given for the visitor, and what the answers so far promise.
 * The review shows her own. */
static void put_way(const struct canvas *canvas, struct column *column,
                    const struct request_kind *kind, size_t at)
{
    const struct draft *draft = &canvas->app->visit.draft;
    struct fact facts[DRAFT_ANSWERS_MAX + 1];
    const struct urgency *urgency = draft_urgency(draft, kind);
    int list = list_before(canvas->app, kind, at);
    size_t n = 0;
    bool has_answer = false;
    if (list >= 0) {
        put_list(canvas, column, kind, (size_t)list);
    }
    for (size_t i = 0; i < form_fields_len(kind); i++) {
        const struct field *field = &kind->fields[i];
        bool is_before = i < at || (i > at && draft->answers[i].is_settled);
        bool is_free = field->kind == FIELD_TEXT ||
                       (field->kind == FIELD_PLACE && !place_is_public(&draft->answers[i].place));
        bool is_open = is_before && (int)i != list && field->class == FIELD_CLASS_OPEN &&
                       !draft_is_sealed(draft, kind, i) && draft_is_answered(draft, kind, i);
        has_answer = has_answer || is_open;
        if (is_open && draft->answers[i].is_settled) {
            facts[n++] = (struct fact){.icon = "check",
                                       .label = canvas_text(canvas, field->label),
                                       .value = answer_words(canvas, kind, i),
                                       .secrecy = is_free ? SECRECY_VALUE : SECRECY_NONE};
        }
    }
    const char *due = answers_due_words(canvas, kind);
    if (due && has_answer && urgency != &kind->urgencies[kind->urgencies_len - 1]) {
        facts[n++] = (struct fact){
            .icon = "clock", .label = urgency_due_label(canvas, urgency, true), .value = due};
    }
    if (n > 0) {
        column_facts_if_room(column, FACTS_BESIDE, facts, n);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind = kind_of(app);
    struct form_page page = form_page_shown(app, kind);
    if (is_between(page)) {
        form_between_put(canvas, column, kind);
        return;
    }
    const struct field *field = &kind->fields[page.field];
    if (page.kind == PAGE_DETAILS) {
        const struct option *option = form_option_shown(app, field);
        column_title(column, canvas_text(canvas, option->name), T(canvas, MSG_FORM_WHICH_DETAIL));
        column_content(column);
        column_space(column);
        form_details_put(canvas, column, field, option);
        return;
    }
    struct form_question question = form_describe(canvas, kind, field);
    bool has_title = form_text_has_title(canvas, column);
    if (canvas->has_keys && app->visit.draft_crisis != CRISIS_NONE &&
        draft_has_begun(&app->visit.draft.answers[page.field])) {
        form_help_put_above_field(column);
        has_title = false;
    } else if (has_title) {
        put_title(canvas, column, &question);
    }
    form_field_put(canvas, column, &question, &app->visit.draft.answers[page.field],
                   has_title ? FORM_BARE : FORM_HEADED);
    /* Below the answers: none of them moves away from the next finger. */
    struct draft_warning warning;
    if (draft_warning(&app->visit.draft, kind, page.field, 1, &warning)) {
        struct banner banner = warning_banner(canvas, &warning);
        column_banner(column, &banner);
    }
    if (kind->urgencies_len > 1 && !canvas->has_keys &&
        !promise_holds(app, draft_urgency(&app->visit.draft, kind))) {
        struct banner untold = answers_promise(canvas, kind);
        column_banner_if_room(column, &untold);
    }
    if (!canvas->has_keys && !is_for_event(app)) {
        put_way(canvas, column, kind, page.field);
    }
}

/* Words that are still letters count: they are taken on the way out. */
static bool is_missing(const struct app *app, const struct request_kind *kind, size_t field)
{
    return draft_is_missing(&app->visit.draft, kind, field) && typing_composed(app)[0] == '\0';
}

static const char *say_problem(const struct canvas *canvas, const struct request_kind *kind,
                               size_t index)
{
    const struct draft_answer *answer = &canvas->app->visit.draft.answers[index];
    struct form_question question = form_describe(canvas, kind, &kind->fields[index]);
    if (find_door(canvas->app) != NULL) {
        return T(canvas, MSG_PLACE_DOOR_FIRST);
    }
    /* The count below the field has the numbers. */
    bool is_too_long = canvas->has_keys && draft_answer_is_given(answer, question.field);
    return is_too_long ? T(canvas, MSG_LENGTH_SHORTEN) : form_question_check(&question, answer);
}

static struct button next_button(const struct canvas *canvas, const struct request_kind *kind,
                                 size_t index)
{
    const struct field *field = &kind->fields[index];
    bool is_ready = !is_missing(canvas->app, kind, index);
    bool is_listed = field->kind == FIELD_PLACE && !canvas->has_keys;
    const char *answers = is_listed ? "place" : arena_printf(canvas->arena, "field.%s", field->id);
    bool skips = !field->is_required &&
                 !draft_is_answered(&canvas->app->visit.draft, kind, index) &&
                 typing_composed(canvas->app)[0] == '\0';
    enum msg next = skips ? MSG_FORM_SKIP_NEXT : MSG_NAV_CONTINUE;
    return (struct button){
        .tap = flow_next_tap("form.next", is_ready ? NULL : answers),
        .label = is_ready ? T(canvas, next) : say_problem(canvas, kind, index),
        .kind = BUTTON_FILLED,
    };
}

/* “2/4”; NULL: there is nothing to count. */
static const char *count_words(const struct canvas *canvas, const struct request_kind *kind,
                               struct form_page page)
{
    size_t at, total;
    form_progress(&canvas->app->visit.draft, kind, page.field, &at, &total);
    return total > 1
               ? TF(canvas, MSG_FORM_STEP, TN(canvas, (int64_t)at), TN(canvas, (int64_t)total))
               : NULL;
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct request_kind *kind = kind_of(app);
    const struct field *door = find_door(app);
    canvas->has_keys = types(app) || door != NULL;
    canvas->is_asking = true;
    struct box rest = chrome_begin(canvas);
    if (!kind) {
        chrome_gone(canvas, rest);
        return;
    }
    struct form_page page = form_page_shown(app, kind);
    struct button buttons[FORM_BUTTONS_MAX];
    size_t n = is_between(page) ? form_between_buttons(canvas, kind, buttons) : 0;
    if (page.kind == PAGE_QUESTION) {
        buttons[n++] = next_button(canvas, kind, page.field);
    }
    chrome_bottom(canvas, &rest, buttons, n);
    if (door != NULL) {
        door_view(canvas, rest, door, &app->visit.draft.answers[page.field].place);
        return;
    }
    /* Small wide glass has no height for both. */
    if (!canvas->has_keys || writing_has_room(canvas, rest.h - app->style.steps_px)) {
        box_cut_top(&rest, flow_steps(canvas, rest, FLOW_FORM, count_words(canvas, kind, page)));
    }
    if (canvas->has_keys) {
        form_text_put_keys(canvas, &rest, &kind->fields[page.field]);
    }
    chrome_column(
        canvas, rest, "list.form",
        canvas_text(canvas, by_service_name(&app->visit.draft, kind, app->setup.catalogue)), body);
}

/* ---- acting ---- */

/* A phrase goes to the end of what stands there, in the words that were tapped. If the text is then
 * too long, she is asked to shorten it. */
static void add_phrase(struct draft_answer *answer, const struct field *field, const char *phrase)
{
    size_t at = strlen(answer->text), room = sizeof answer->text - at;
    if (field_text_fits(answer->text, field_text_most(field)) &&
        (size_t)snprintf(answer->text + at, room, "%s%s", at > 0 ? " " : "", phrase) >= room) {
        answer->text[at] = '\0';
    }
}

static void step_number(struct draft_answer *answer, const struct field *field, int32_t by)
{
    /* One that need not be answered has nothing below its least. */
    bool is_first = !answer->has_number && !field->is_required;
    if (!field->is_required && answer->has_number && answer->number + by < field->min) {
        answer->has_number = false;
        return;
    }
    int32_t number = is_first ? field->min : form_number_now(field, answer) + by;
    if (number < field->min || number > field_number_most(field)) {
        return;
    }
    answer->number = number;
    answer->has_number = true;
}

static void go_on(struct app *app, const struct request_kind *kind, size_t index)
{
    const struct field *field = &kind->fields[index];
    struct draft_answer *answer = &app->visit.draft.answers[index];
    if (draft_is_missing(&app->visit.draft, kind, index)) {
        return;
    }
    /* A number that is needed and left as it stands is answered by its least. */
    if (field->kind == FIELD_NUMBER && field->is_required && !answer->has_number) {
        step_number(answer, field, 0);
    }
    /* A place that need not be said, and was not, leaves nothing behind. */
    if (field->kind == FIELD_PLACE && !draft_is_answered(&app->visit.draft, kind, index)) {
        wipe_memory(answer, sizeof *answer);
    } else if (field->kind == FIELD_PLACE && field->place == PLACE_DOOR) {
        notify_move(app, &answer->place);
    }
    form_go_on(app, kind);
}

/* What has to be done at once is read first. */
static void go_on_unless_warned(struct app *app, const struct request_kind *kind, size_t index)
{
    struct draft_warning warning;
    if (!draft_warning(&app->visit.draft, kind, index, 1, &warning)) {
        go_on(app, kind, index);
    }
}

/* Whether the card has filled in the list of an earlier order. */
static bool is_repeated(const struct app *app, const struct request_kind *kind)
{
    for (size_t i = 0; app->visit.rider.repeats_n > 0 && i < form_fields_len(kind); i++) {
        if (kind->fields[i].kind == FIELD_CHOICES && app->visit.draft.answers[i].is_settled) {
            return true;
        }
    }
    return false;
}

static void choose(struct app *app, const struct request_kind *kind, size_t index, size_t which)
{
    const struct field *field = &kind->fields[index];
    struct draft_answer *answer = &app->visit.draft.answers[index];
    uint64_t bit = UINT64_C(1) << (which % DRAFT_OPTIONS_MAX);
    bool is_many = field->kind != FIELD_CHOICE;
    if (field->kind == FIELD_HALFDAYS) {
        answer->chosen ^= bit;
        /* A repeated order needs one time. The review lets her add more. */
        if (answer->chosen == bit && is_repeated(app, kind) &&
            !app_is_on_trail(app, SCREEN_REVIEW)) {
            go_on(app, kind, index);
        }
        return;
    }
    if (which >= field->options_len) {
        return;
    }
    if (field->kind == FIELD_TEXT) {
        add_phrase(answer, field, text_in(field->options[which].name, app->visit.lang));
    } else if (is_many && (answer->chosen & bit)) {
        answer->chosen &= ~bit;
    } else if (is_many && __builtin_popcountll(answer->chosen) >= field_choices_most(field)) {
        return;
    } else if (field->options[which].details_len > 0) {
        form_go(app, (struct form_page){PAGE_DETAILS, index}, field->options[which].id);
    } else if (is_many) {
        answer->chosen |= bit;
    } else {
        answer->chosen = bit;
        go_on_unless_warned(app, kind, index);
    }
}

/* A list stays open for the next item. */
static void choose_detail(struct app *app, const struct request_kind *kind, size_t index,
                          int64_t which)
{
    const struct field *field = &kind->fields[index];
    struct draft_answer *answer = &app->visit.draft.answers[index];
    size_t option = (size_t)(form_option_shown(app, field) - field->options);
    answer->chosen = (field->kind == FIELD_CHOICES ? answer->chosen : 0) | UINT64_C(1) << option;
    answer->details[option] = (uint8_t)(which + 1);
    app_back(app);
    if (app_location(app)->screen == SCREEN_FORM && field->kind == FIELD_CHOICE) {
        go_on_unless_warned(app, kind, index);
    }
}

static bool act_on_place(struct app *app, const struct request_kind *kind, size_t index,
                         const struct action *action)
{
    const struct field *field = &kind->fields[index];
    struct draft_place *place = &app->visit.draft.answers[index].place;
    if (!place_act(app, field, place, action)) {
        return false;
    }
    if (place_leads_on(app, field, place)) {
        go_on(app, kind, index);
    } else {
        app_load(app);
    }
    return true;
}

static bool act_on_field(struct app *app, const struct request_kind *kind, size_t index,
                         const struct action *action)
{
    const struct field *field = &kind->fields[index];
    struct draft_answer *answer = &app->visit.draft.answers[index];
    switch ((enum action_kind)action->kind) {
    case ACT_NEXT:
        go_on(app, kind, index);
        return true;
    case ACT_KEY:
        if (action->arg == KEY_DONE) {
            go_on(app, kind, index);
        } else if (find_door(app) != NULL) {
            place_key(&answer->place, (uint32_t)action->arg);
        }
        return true;
    case ACT_CHOOSE:
        choose(app, kind, index, (size_t)action->arg);
        return true;
    case ACT_EDIT:
        form_go(app, (struct form_page){PAGE_QUESTION, (size_t)action->arg}, "");
        return true;
    case ACT_FEWER:
    case ACT_ADD:
        step_number(answer, field, action->kind == ACT_ADD ? 1 : -1);
        return true;
    case ACT_DAY:
        answer->day = (day_number)action->arg;
        go_on(app, kind, index);
        return true;
    case ACT_NOTE:
        if (action->arg == NOTE_TAP_ATTACH) {
            listen_attach(app, answer);
            return true;
        }
        return note_open(app, kind, index, (enum note_tap)action->arg);
    default:
        return field->kind == FIELD_PLACE && act_on_place(app, kind, index, action);
    }
}

static void key(struct app *app, uint32_t code, struct effects *effects)
{
    (void)effects;
    if (!types(app) && find_door(app) == NULL) {
        return;
    }
    const struct request_kind *kind = kind_of(app);
    size_t index = form_page_shown(app, kind).field;
    struct draft_answer *answer = &app->visit.draft.answers[index];
    if (code == EVENT_KEY_ENTER && find_door(app) != NULL) {
        go_on(app, kind, index);
    } else if (kind->fields[index].kind == FIELD_PLACE) {
        place_key(&answer->place, code);
    } else {
        text_type_by_width(answer->text, DRAFT_TEXT_SIZE, field_text_most(&kind->fields[index]),
                           code);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    const struct request_kind *kind = kind_of(app);
    if (!kind) {
        return false;
    }
    struct form_page page = form_page_shown(app, kind);
    if (is_between(page)) {
        return form_between_act(app, kind, action, effects);
    }
    if (page.kind == PAGE_QUESTION) {
        return act_on_field(app, kind, page.field, action);
    }
    if (action->kind == ACT_CHOOSE) {
        choose_detail(app, kind, page.field, action->arg);
    }
    return action->kind == ACT_CHOOSE;
}

static const char *written_address(const struct app *app)
{
    if (!types(app)) {
        return NULL;
    }
    const struct request_kind *kind = kind_of(app);
    size_t index = (size_t)form_page_shown(app, kind).field;
    const struct draft_place *place = &app->visit.draft.answers[index].place;
    bool is_home = kind->fields[index].place != PLACE_SPOT || place->way == PLACE_WAY_HOME;
    return place->is_in_words && is_home ? place->words : NULL;
}

const struct screen screen_form = {.name = "form",
                                   .is_entering = true,
                                   .load = load,
                                   .view = view,
                                   .act = act,
                                   .key = key,
                                   .written_address = written_address,
                                   .types = types};
