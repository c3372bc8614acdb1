/* The screen on which a slip's holder corrects a ticket. The location's `ref` is the ticket number,
 * its `filter` the item being corrected, and its `arg` an enum correction_page. Between choosing an
 * item and checking it, the form's own screens ask for the new value
 * (kiosk/screens/forms/flow.h). */
#include "kiosk/screens/tickets/correction.h"

#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/requests.h"
#include "features/contacts/rename.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/forms/form.h"
#include "kiosk/screens/tickets/ticket_asked.h"
#include "kiosk/screens/tickets/ticket_home.h"
#include "service/intent/correction.h"

enum correction_page {
    PAGE_LIST,
    PAGE_CHECK = FLOW_CORRECTION_CHECK,
    PAGE_NEW_PHONE,
    PAGE_FORMER_PHONE
};
/* The id of the list item for a remark. No question of a form has this id. */
#define ITEM_REMARK "_remark"

static struct ticket_reading read_ticket(const struct app *app, enum lang lang, struct arena *arena)
{
    const struct lookup *lookup = &app->visit.lookup;
    const struct lookup_ticket *ticket = &lookup->ticket;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct ticket_reading reading = {
        .view = ticket->view,
        .catalogue = catalogue,
        .kind = catalogue_find_request(catalogue, ticket->view.programme),
        .series = catalogue_find_bookable(catalogue, ticket->view.programme),
        .station = lookup->home.is_elsewhere
                       ? nullptr
                       : catalogue_find_station(catalogue, app->setup.station),
        .is_pending = ticket->is_pending,
        .audience = lookup_has_code(app) && !ticket->is_state_only ? READER_SLIP : READER_NUMBER,
        .may_move = lookup->state == LOOKUP_FOUND && !ticket->needs_code,
        .dates = lookup->dates,
        .dates_n = (size_t)lookup->dates_n,
        .lang = lang,
        .now = app->setup.now,
        .arena = arena};
    struct ticket_view *view = &reading.view;
    view->is_request = ticket->kind == TICKET_REQUEST;
    /* The phone number can be corrected only online, because the hub must compare the former
     * number. */
    view->has_phone = view->has_phone && app->link.state != LINK_OFFLINE;
    (void)str_copy(view->state, sizeof view->state, ticket->state);
    view->events_len = (size_t)ticket->events_n;
    view->events = arena_array(arena, view->events_len, sizeof *view->events);
    for (size_t i = 0; i < view->events_len; i++) {
        view->events[i] = (struct ticket_event){.kind = ticket->events[i].kind};
    }
    return reading;
}

static enum correction_page get_page(const struct app *app)
{
    return (enum correction_page)app_location(app)->arg;
}

static bool corrects_phone(const struct app *app)
{
    return str_equal(app_location(app)->filter, CORRECTING_PHONE);
}

/* Finds the item that is being corrected. Returns false if another slip has been scanned since, or
 * if the item can no longer be corrected because staff have finished with the ticket. */
static bool find_item(const struct app *app, const struct ticket_reading *reading,
                      struct correction_item *out)
{
    return str_equal(app_location(app)->ref, app->visit.lookup.ticket.number) &&
           correction_find(reading, app_location(app)->filter, out);
}

static void go_to_page(struct app *app, enum correction_page page, const char *item)
{
    app_go(app, SCREEN_CORRECTION, app->visit.lookup.ticket.number);
    app_location_mutable(app)->arg = (int)page;
    (void)str_copy(app_location_mutable(app)->filter, CONTENT_ID_SIZE, item);
}

/* ---- the list ---- */

bool correction_is_offered(const struct app *app)
{
    SCOPED_ARENA arena = {};
    struct correction_item items[CORRECTION_ITEMS_MAX];
    struct ticket_reading reading = read_ticket(app, app->visit.lang, &arena);
    return correction_list(&reading, items) > 0;
}

bool correction_offers_only_phone(const struct app *app)
{
    SCOPED_ARENA arena = {};
    struct ticket_reading reading = read_ticket(app, app->visit.lang, &arena);
    return !reading.view.is_request && correction_is_only_phone(&reading);
}

/* She has agreed already if a remark of hers was stored a moment ago. */
static void begin_remark(struct app *app)
{
    struct draft *draft = &app->visit.draft;
    const struct submission *sent = &app->visit.submission;
    const char *ticket = app->visit.lookup.ticket.number;
    if (draft->kind != DRAFT_ADDITION || !str_equal(draft->ref, ticket)) {
        draft_begin(draft, DRAFT_ADDITION, ticket);
        draft->contact.has_agreed =
            sent->state == SUBMISSION_ANSWERED && sent->intent.kind == OP_ADD_WORDS &&
            sent->intent.move.correction[0] == '\0' && str_equal(sent->intent.move.ticket, ticket);
    }
    app_go(app, SCREEN_ADDITION, "");
}

void correction_open_remark(struct app *app)
{
    visit_keep_form(app);
    begin_remark(app);
}

void correction_open(struct app *app)
{
    visit_keep_form(app);
    if (correction_is_offered(app)) {
        go_to_page(app, PAGE_LIST, "");
    } else {
        begin_remark(app);
    }
}

static struct row make_row(const struct canvas *canvas, const struct correction_item *item)
{
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "correct.%s", item->id),
                                .action = {ACT_CHOOSE, 0, item->id}},
                        .icon = item->icon,
                        .title = item->label,
                        .end = ROW_CHEVRON};
}

static const char *explain_missing_phone(const struct canvas *canvas,
                                         const struct ticket_reading *reading)
{
    if (!reading->view.is_request && reading->series != nullptr && reading->series->is_collected) {
        return T(canvas, MSG_CORRECTING_CHILD_PHONE);
    }
    return canvas->app->link.state == LINK_OFFLINE ? T(canvas, MSG_CORRECTING_PHONE_OFFLINE)
                                                   : nullptr;
}

/* Lists what can be corrected. The remark comes first if staff are waiting for the visitor to
 * answer their reply. */
static void put_list(const struct canvas *canvas, struct column *column)
{
    struct ticket_reading reading = read_ticket(canvas->app, canvas->lang, canvas->arena);
    struct ticket_move words = ticket_describe_move(&reading, OP_ADD_WORDS);
    struct correction_item items[CORRECTION_ITEMS_MAX];
    struct row *rows = arena_array(canvas->arena, CORRECTION_ITEMS_MAX + 1, sizeof *rows);
    size_t n = correction_list(&reading, items), first = words.is_offered && words.is_main;
    for (size_t i = 0; i < n; i++) {
        rows[first + i] = make_row(canvas, &items[i]);
    }
    if (words.is_offered) {
        enum msg label = words.is_main ? MSG_CORRECTING_ANSWER_REPLY : MSG_CORRECTING_REMARK;
        rows[words.is_main ? 0 : n] = make_row(
            canvas, &(struct correction_item){ITEM_REMARK, T(canvas, label), .icon = "pencil"});
    }
    column_title(column, T(canvas, MSG_CORRECTING_WHICH), T(canvas, MSG_CORRECTING_WHICH_HINT));
    column_rows(column, rows, n + words.is_offered);
    const char *missing = explain_missing_phone(canvas, &reading);
    if (missing != nullptr) {
        column_banner(column, &(struct banner){TONE_BLUE, "phone", missing,
                                               ticket_say_phone(canvas, nullptr)});
    }
}

static void ask(struct app *app, const char *id)
{
    SCOPED_ARENA arena = {};
    struct ticket_reading reading = read_ticket(app, app->visit.lang, &arena);
    struct draft *draft = &app->visit.draft;
    struct correction_item item;
    if (!correction_find(&reading, id, &item)) {
        return;
    }
    (void)str_copy(app_location_mutable(app)->filter, CONTENT_ID_SIZE, item.id);
    if (corrects_phone(app)) {
        draft_begin(draft, DRAFT_ADDITION, CORRECTING_PHONE);
        go_to_page(app, PAGE_NEW_PHONE, item.id);
        return;
    }
    correction_begin(&reading, &item, draft);
    size_t index = (size_t)(item.field - correction_find_form(&reading)->fields);
    /* Go straight to the question's page, because the form's normal flow might skip it. */
    if (item.field->is_on_review || !reading.view.is_request) {
        form_go(app, form_find_page_of(draft, index), "");
    } else {
        draft->resume = (int)index + 1;
        app_go(app, SCREEN_FORM, reading.kind->id);
    }
}

/* ---- the two phone numbers ---- */

/* Returns the buffer for the phone number being typed on this page: the new one or the former one.
 * The former one is kept in the draft's first answer. */
static const char *get_typed(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    return get_page(app) == PAGE_NEW_PHONE ? draft->contact.phone : draft->answers[0].text;
}

static bool is_same_visit(const struct app *app)
{
    const struct submission *made = &app->visit.submission;
    const struct lookup *lookup = &app->visit.lookup;
    return made->state == SUBMISSION_ANSWERED && op_makes_ticket(made->intent.kind) &&
           !made->is_recalled && made->intent.card_use == CARD_USE_NONE &&
           str_equal(made->answer.ticket, lookup->slip) &&
           app->setup.now - made->answered_at < RENAME_VISIT_S - MINUTE_S;
}

/* Draws the title and the phone number field, and returns their height. */
static int put_phone_field(const struct canvas *canvas, struct box box)
{
    const char *phone = get_typed(canvas->app);
    bool is_new = get_page(canvas->app) == PAGE_NEW_PHONE, is_wrong = phone_is_wrong(phone);
    const char *title = T(canvas, is_new ? MSG_RENUMBER_RIGHT : MSG_CORRECTING_OLD_PHONE);
    struct input input = {.tap = {.id = "field.phone", .action = {ACT_FOCUS, 0, "phone"}},
                          .name = title,
                          .text = text_phone(canvas->arena, phone),
                          .hint = T(canvas, MSG_CONTACT_PHONE_EMPTY),
                          .is_bold = true,
                          .focus = FIELD_CURSOR,
                          .error = is_wrong ? T(canvas, MSG_CONTACT_PHONE_BAD) : nullptr};
    int top = box.y;
    chrome_title(canvas, &box, title,
                 is_new || is_wrong ? nullptr : T(canvas, MSG_CORRECTING_OLD_PHONE_HINT));
    box.h = 0;
    return box.y + input_field(&canvas->ui, box, &input) + canvas->app->style.gap_px - top;
}

static void view_phone(const struct canvas *canvas, struct box rest)
{
    const struct style *style = &canvas->app->style;
    const char *phone = get_typed(canvas->app);
    bool is_whole = phone_is_whole(phone);
    struct button next = {.tap = flow_next_tap("correct.next", is_whole ? nullptr : "field.phone"),
                          .label = T(canvas, is_whole ? MSG_NAV_CONTINUE : MSG_CONTACT_PHONE_FIRST),
                          .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &next, 1);
    struct box box = box_inset(rest, style->margin_px, style->gap_px);
    struct canvas dry = *canvas;
    dry.ui = widget_dry(&canvas->ui);
    struct box pad = chrome_pad(canvas, &box, put_phone_field(&dry, box), 0);
    (void)put_phone_field(canvas, box);
    struct keys keys = phone_keys(canvas, phone);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static bool asks_phone(const struct app *app)
{
    return get_page(app) == PAGE_NEW_PHONE || get_page(app) == PAGE_FORMER_PHONE;
}

static void leave_phone(struct app *app)
{
    if (phone_is_whole(get_typed(app))) {
        bool needs_former = get_page(app) == PAGE_NEW_PHONE && !is_same_visit(app);
        go_to_page(app, needs_former ? PAGE_FORMER_PHONE : PAGE_CHECK, CORRECTING_PHONE);
    }
}

static void key(struct app *app, uint32_t code, struct effects *)
{
    struct draft *draft = &app->visit.draft;
    if (asks_phone(app) && code == EVENT_KEY_ENTER) {
        leave_phone(app);
    } else if (asks_phone(app)) {
        phone_type(get_page(app) == PAGE_NEW_PHONE ? draft->contact.phone : draft->answers[0].text,
                   code);
    }
}

/* ---- checking and sending ---- */

static size_t list_answers(const struct canvas *canvas, const struct ticket_reading *reading,
                           const struct correction_item *item, struct fact out[DRAFT_ANSWERS_MAX])
{
    const struct draft *draft = &canvas->app->visit.draft;
    const struct request_kind *form = correction_find_form(reading);
    size_t n = 0;
    if (item->field == nullptr) {
        out[n++] =
            (struct fact){item->icon, item->label, text_phone(canvas->arena, draft->contact.phone),
                          .secrecy = SECRECY_VALUE};
    }
    for (size_t i = 0; item->field != nullptr && i < form_fields_len(form); i++) {
        if (draft_is_answered(draft, form, i)) {
            out[n++] = (struct fact){item->icon, canvas_text(canvas, form->fields[i].label),
                                     answer_words(canvas, form, i), .secrecy = SECRECY_VALUE};
        }
    }
    return n;
}

static void put_check(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct ticket_reading reading = read_ticket(app, canvas->lang, canvas->arena);
    struct fact *facts = arena_array(canvas->arena, DRAFT_ANSWERS_MAX, sizeof *facts);
    struct correction_item item;
    struct draft_warning warning;
    if (!find_item(app, &reading, &item)) {
        return;
    }
    column_title(column, T(canvas, MSG_CORRECTING_CHECK), nullptr);
    form_help_put(column);
    if (item.field != nullptr && reading.view.is_request &&
        draft_warning(&app->visit.draft, reading.kind, 0, reading.kind->fields_len, &warning)) {
        struct banner banner = warning_banner(canvas, &warning);
        column_banner(column, &banner);
    }
    column_facts(column, FACTS_STACKED, facts, list_answers(canvas, &reading, &item, facts));
    if (!corrects_phone(app)) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info",
                                       correction_foretell(&reading, &item, &app->visit.draft),
                                       nullptr});
    }
}

/* Returns the index in the screen history of the last visit to this screen. Of the correction
 * screen, only its first page counts. */
static int find_on_trail(const struct app *app, enum screen_id screen)
{
    const struct trail *trail = &app->visit.trail;
    int at = trail->n - 1;
    while (at > 1 && (trail->locations[at].screen != screen ||
                      (screen == SCREEN_CORRECTION && trail->locations[at].arg != PAGE_LIST))) {
        at--;
    }
    return at;
}

/* Sends the correction. The ticket's page then shows the result. */
static void send(struct app *app, struct effects *effects)
{
    SCOPED_SECRET_ARENA arena = {};
    const struct lookup *lookup = &app->visit.lookup;
    const struct draft *draft = &app->visit.draft;
    struct ticket_reading reading = read_ticket(app, app->visit.lang, &arena);
    struct correction_item item;
    struct intent intent = {};
    SCOPED_WIPE(intent);
    const char *former = draft->answers[0].text[0] != '\0' ? draft->answers[0].text : nullptr;
    if (!find_item(app, &reading, &item) ||
        !(corrects_phone(app)
              ? correction_compose_phone(&reading, former, draft->contact.phone, &intent)
              : correction_compose(&reading, &item, draft, &intent))) {
        return;
    }
    if (item.field != nullptr && draft_sends_note(draft, correction_find_form(&reading))) {
        intent.person.note = app->visit.note.ogg.data;
        intent.person.note_len = app->visit.note.ogg.len;
        note_add_words(&app->visit.note, &intent.person);
    }
    /* The next form of this visit must not offer the former phone number. */
    if (corrects_phone(app)) {
        keys_wipe(&app->visit.memo.contact, sizeof app->visit.memo.contact);
    }
    (void)str_copy(intent.move.ticket, sizeof intent.move.ticket, lookup->ticket.number);
    (void)str_copy(intent.move.token, sizeof intent.move.token, lookup->slip_token);
    if (!str_equal(lookup->slip, lookup->ticket.number)) {
        (void)str_copy(intent.move.of, sizeof intent.move.of, lookup->slip);
    }
    app_return(app, find_on_trail(app, SCREEN_TICKET));
    app_location_mutable(app)->page = 0;
    app_send(app, &intent, effects);
}

/* Returns the new answers that the request's page shows too, or NULL. A place is left out, because
 * a banner is read aloud. */
static const char *say_new_answers(const struct canvas *canvas, const struct request_kind *kind,
                                   const json_t *body)
{
    char *shown = json_dumps(json_object_get(body, "shown"), JSON_COMPACT);
    struct fact facts[DRAFT_ANSWERS_MAX];
    const char *pairs[DRAFT_ANSWERS_MAX];
    size_t facts_n =
        kind != nullptr && shown != nullptr ? asked_facts(canvas, kind, shown, facts) : 0;
    size_t n = 0;
    free(shown);
    for (size_t i = 0; i < facts_n; i++) {
        if (facts[i].secrecy == SECRECY_NONE) {
            pairs[n++] = TF(canvas, MSG_REQUESTS_PAIR, facts[i].label, facts[i].value);
        }
    }
    return n > 0 ? text_join(canvas->arena, canvas->lang, pairs, n) : nullptr;
}

struct banner correction_describe_outcome(const struct canvas *canvas)
{
    const struct submission *sent = &canvas->app->visit.submission;
    const struct verdict *verdict = &sent->answer.verdict;
    if (verdict->code == VERDICT_PROVISIONAL) {
        return (struct banner){TONE_YELLOW, "clock", T(canvas, MSG_CORRECTING_STORED),
                               ticket_say_phone(canvas, nullptr)};
    }
    if (verdict->code != VERDICT_ACCEPTED) {
        return (struct banner){TONE_YELLOW, "info", T(canvas, MSG_CORRECTING_UNSENT),
                               correction_say_refusal(canvas->lang, verdict->reason)};
    }
    json_auto_t *body = json_loads(sent->intent.move.correction, 0, nullptr);
    struct ticket_reading reading = read_ticket(canvas->app, canvas->lang, canvas->arena);
    const char *done =
        correction_say_outcome(&reading, row_text(body, "corrects"), verdict->concerns_others);
    return verdict->concerns_others
               ? (struct banner){TONE_YELLOW, "clock", done, ticket_say_phone(canvas, nullptr)}
               : (struct banner){TONE_GOOD, "check", done,
                                 say_new_answers(canvas, reading.kind, body)};
}

/* ---- the screen ---- */

static void view(const struct app *app, struct canvas *canvas)
{
    struct ticket_reading reading = read_ticket(app, canvas->lang, canvas->arena);
    struct correction_item item;
    bool is_gone = get_page(app) == PAGE_LIST
                       ? !str_equal(app_location(app)->ref, app->visit.lookup.ticket.number) ||
                             !correction_is_offered(app)
                       : !find_item(app, &reading, &item);
    canvas->has_keys = asks_phone(app) && !is_gone;
    struct box rest = chrome_begin(canvas);
    struct button submit = {
        .tap = {.id = "submit", .action = {.kind = ACT_SUBMIT}, .is_submit = true},
        .label = T(canvas, MSG_CORRECTING_SEND),
        .icon = "check",
        .kind = BUTTON_FILLED};
    if (is_gone) {
        chrome_gone(canvas, rest);
    } else if (asks_phone(app)) {
        view_phone(canvas, rest);
    } else if (get_page(app) == PAGE_CHECK) {
        chrome_column_submit(canvas, rest, "list.correct", T(canvas, MSG_CORRECTING_CHECK),
                             put_check, &submit, 1);
    } else {
        chrome_column_submit(canvas, rest, "list.correct", T(canvas, MSG_CORRECTING_WHICH),
                             put_list, nullptr, 0);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_CHOOSE && str_equal(action->ref, ITEM_REMARK)) {
        begin_remark(app);
    } else if (action->kind == ACT_CHOOSE) {
        ask(app, action->ref);
    } else if (action->kind == ACT_KEY) {
        key(app, (uint32_t)action->arg, effects);
    } else if (action->kind == ACT_NEXT && asks_phone(app)) {
        leave_phone(app);
    } else if (action->kind == ACT_SUBMIT && get_page(app) == PAGE_CHECK) {
        send(app, effects);
    } else {
        /* Keep a remark that the visitor has begun for this ticket. Any other draft is wiped on
         * leaving the list. */
        if (action->kind == ACT_BACK && get_page(app) == PAGE_LIST &&
            !str_equal(app->visit.draft.ref, app_location(app)->ref)) {
            draft_wipe(&app->visit.draft);
        }
        return false;
    }
    return true;
}

/* Handles a visitor who has skipped an optional question, which leaves the check page with nothing
 * to show. */
static void follow(struct app *app, struct effects *)
{
    if (get_page(app) != PAGE_CHECK || corrects_phone(app)) {
        return;
    }
    SCOPED_ARENA arena = {};
    struct ticket_reading reading = read_ticket(app, app->visit.lang, &arena);
    struct correction_item item;
    if (find_item(app, &reading, &item) &&
        !correction_is_answered(&reading, &item, &app->visit.draft)) {
        app_return(app, find_on_trail(app, SCREEN_CORRECTION));
    }
}

const struct screen screen_correction = {.name = "correction",
                                         .is_entering = true,
                                         .digits_max = DRAFT_PHONE_DIGITS,
                                         .view = view,
                                         .act = act,
                                         .key = key,
                                         .follow = follow};
