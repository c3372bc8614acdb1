/* The screen 补一句 (add a note), on which the visitor adds free text to a filed request, or to a
 * form from its review page. */
#include "service/intent/addition.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/discreet.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/phrase.h"
#include "features/requests/additions.h"
#include "kiosk/layout/aloud.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/layout/writing.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/forms/form.h"

static struct field make_field(void)
{
    return (struct field){
        .id = ADDITION_FIELD,
        .label = {text_get(LANG_ZH, MSG_ADDITION_TITLE), text_get(LANG_EN, MSG_ADDITION_TITLE)},
        .kind = FIELD_TEXT,
        .class = FIELD_CLASS_PERSONAL,
        .max = ADDITION_POINTS_MAX};
}

static bool is_for_ticket(const struct app *app)
{
    return app->visit.draft.kind == DRAFT_ADDITION;
}

/* Returns whether the request that the added text belongs to is no longer open on screen, for
 * example because another slip was scanned. */
static bool is_gone(const struct app *app)
{
    return is_for_ticket(app) ? !str_equal(app->visit.draft.ref, app->visit.lookup.ticket.number)
                              : app->visit.draft.kind != DRAFT_REQUEST;
}

static bool shows_consent(const struct app *app)
{
    return str_equal(app_location(app)->ref, FLOW_ADDITION_CONSENT);
}

static bool has_consent(const struct app *app)
{
    return app->visit.draft.contact.has_agreed || app->visit.lookup.ticket.view.has_consent;
}

static bool types(const struct app *app)
{
    return !is_gone(app) && !shows_consent(app) && app->visit.draft.addition.note_s == 0;
}

static void load(struct app *app)
{
    if (types(app)) {
        str_copy(app->visit.focus, sizeof app->visit.focus, ADDITION_FIELD);
    }
}

/* ---- view ---- */

static void put_consent(const struct canvas *canvas, struct column *column)
{
    column_title(column, T(canvas, MSG_ADDITION_CONSENT), nullptr);
    column_content(column);
    column_space(column);
    consent_put(canvas, column);
}

/* Returns the staff reply that the visitor is answering, or NULL. A long reply is shortened to
 * leave room for the field. Its end is kept, because a question usually comes last. */
static const char *find_question(const struct canvas *canvas, bool is_roomy)
{
    enum { ROOMY_POINTS = 40, TIGHT_POINTS = 16 };
    const struct lookup_ticket *ticket = &canvas->app->visit.lookup.ticket;
    const char *note = "";
    for (int i = 0; is_for_ticket(canvas->app) && i < ticket->events_n; i++) {
        const struct lookup_event *event = &ticket->events[i];
        int kind = op_kind_parse(event->kind);
        if (kind == OP_REPLY || kind == OP_ADD_WORDS || kind == OP_REOPEN) {
            note =
                kind == OP_REPLY && !event->is_sealed ? text_said(canvas->lang, event->note) : "";
        }
    }
    const char *end = note;
    for (size_t n = utf8_count(note), bytes = 0; n > (is_roomy ? ROOMY_POINTS : TIGHT_POINTS);
         n--) {
        (void)utf8_next(end, strlen(end), &bytes);
        end += bytes;
    }
    if (end[0] == '\0') {
        return nullptr;
    }
    return arena_printf(canvas->arena, "%s%s", end != note ? "…" : "", end);
}

static bool is_discreet(const struct app *app)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.lookup.ticket.view.programme);
    return kind == nullptr || request_is_discreet(app->setup.catalogue, kind);
}

static void put_field(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct field field = make_field();
    const char *question =
        find_question(canvas, form_text_has_title(canvas, column) && !chrome_is_low(canvas));
    enum msg usual_hint = is_for_ticket(app) ? MSG_ADDITION_HINT : MSG_ADDITION_NONE;
    const char *hint = question != nullptr ? question : T(canvas, usual_hint);
    if (canvas->has_keys && app->visit.draft_crisis != CRISIS_NONE &&
        draft_has_addition(&app->visit.draft)) {
        form_help_put_above_field(column);
    } else if (form_text_has_title(canvas, column)) {
        column_title(column, canvas_text(canvas, field.label), hint);
        column_gap(column, app->style.gap_px);
    } else {
        column_section(column, canvas_text(canvas, field.label), hint);
    }
    if (question != nullptr && is_discreet(app)) {
        aloud_withhold(canvas, question);
    }
    form_text_put(canvas, column, &field, &app->visit.draft.addition);
}

static struct button make_button(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    struct button button = {.tap = flow_next_tap("addition.next", nullptr),
                            .label = T(canvas, MSG_NAV_CONTINUE),
                            .kind = BUTTON_FILLED};
    if (shows_consent(app)) {
        button.tap = (struct tap){
            .id = "field.agree", .action = {.kind = ACT_AGREE}, .is_submit = is_for_ticket(app)};
        button.label = T(canvas, is_for_ticket(app) ? MSG_ADDITION_AGREE : MSG_FORM_AGREE);
    } else if (is_for_ticket(app) && !draft_has_addition(&app->visit.draft) &&
               typing_composed(app)[0] == '\0') {
        button.tap = flow_next_tap("addition.next", "field." ADDITION_FIELD);
        button.label = T(canvas, MSG_FORM_REQUIRED_TEXT);
    } else if (is_for_ticket(app) && has_consent(app)) {
        button.tap.is_submit = true;
        button.label = T(canvas, MSG_ADDITION_SEND);
    }
    return button;
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct field field = make_field();
    canvas->has_keys = types(app);
    canvas->is_asking = true;
    struct box rest = chrome_begin(canvas);
    if (is_gone(app)) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button button = make_button(canvas);
    chrome_bottom(canvas, &rest, &button, 1);
    if (canvas->has_keys) {
        form_text_put_keys(canvas, &rest, &field);
    }
    chrome_column(canvas, rest, "list.addition", canvas_text(canvas, field.label),
                  shows_consent(app) ? put_consent : put_field);
}

/* ---- acting ---- */

/* Sends the added text. The ticket's page shows the result, and the draft is kept until the text is
 * stored. */
static void send_words(struct app *app, struct effects *effects)
{
    const struct draft_answer *words = &app->visit.draft.addition;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    struct intent intent = {};
    SCOPED_WIPE(intent);
    const char *text = words->text;
    if (words->note_s > 0) {
        text = phrase_get(LANG_ZH, MSG_ADDITION_SPOKEN);
        intent.person.note = app->visit.note.ogg.data;
        intent.person.note_len = app->visit.note.ogg.len;
    }
    str_copy(intent.move.ticket, sizeof intent.move.ticket, ticket->number);
    str_copy(intent.move.token, sizeof intent.move.token, ticket->token);
    if (intent_compose_addition(text, &intent)) {
        note_add_words(&app->visit.note, &intent.person);
        while (app_location(app)->screen == SCREEN_ADDITION ||
               app_location(app)->screen == SCREEN_CORRECTION) {
            app_back(app);
        }
        app_location_mutable(app)->page = 0;
        app_send(app, &intent, effects);
    }
}

static void go_on(struct app *app, struct effects *effects)
{
    if (!is_for_ticket(app)) {
        flow_to_review(app);
    } else if (draft_has_addition(&app->visit.draft) && has_consent(app)) {
        send_words(app, effects);
    } else if (draft_has_addition(&app->visit.draft)) {
        app_go(app, SCREEN_ADDITION, FLOW_ADDITION_CONSENT);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct draft *draft = &app->visit.draft;
    if (is_gone(app)) {
        return false;
    }
    if (action->kind == ACT_AGREE) {
        draft->contact.has_agreed = true;
        go_on(app, effects);
    } else if (action->kind == ACT_NEXT || (action->kind == ACT_KEY && action->arg == KEY_DONE)) {
        go_on(app, effects);
    } else if (action->kind == ACT_NOTE && action->arg == NOTE_TAP_FORGET) {
        draft->addition.note_s = 0;
        app_load(app);
    } else if (action->kind == ACT_NOTE && action->arg == NOTE_TAP_ATTACH) {
        listen_attach(app, &draft->addition);
    } else if (action->kind == ACT_NOTE) {
        app_go(app, SCREEN_NOTE, draft->ref);
        str_copy(app_location_mutable(app)->filter, CONTENT_ID_SIZE, ADDITION_FIELD);
    } else {
        if (action->kind == ACT_BACK && is_for_ticket(app) && !draft_has_addition(draft)) {
            draft_wipe(draft);
        }
        return false;
    }
    return true;
}

static void key(struct app *app, uint32_t code, [[maybe_unused]] struct effects *effects)
{
    if (types(app)) {
        text_type_by_width(app->visit.draft.addition.text, DRAFT_TEXT_SIZE, ADDITION_POINTS_MAX,
                           code);
    }
}

const struct screen screen_addition = {.name = "addition",
                                       .is_entering = true,
                                       .load = load,
                                       .view = view,
                                       .act = act,
                                       .key = key,
                                       .types = types};
