/* A spoken note: said, heard again and kept (kiosk/app/note.h). */
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/listening.h"
#include "core/i18n/msg/riders.h"
#include "kiosk/app/card.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/riders/riders.h"

enum { BAR_PX = 28, CARD_PAD_PX = 28, BUTTON_GAP_PX = 24 };

static struct button button_of(const struct canvas *canvas, const char *id, enum note_tap tap,
                               enum msg label, const char *icon)
{
    return (struct button){.tap = {.id = id, .action = {ACT_NOTE, tap, NULL}},
                           .label = T(canvas, label),
                           .icon = icon};
}

/* A form that needs the place only for some subjects does not ask everybody to say it. */
static enum msg word_prompt(const struct app *app)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    for (size_t i = 0; kind != NULL && i < kind->fields_len; i++) {
        if (kind->fields[i].kind == FIELD_PLACE &&
            kind->fields[i].condition.kind != CONDITION_NONE) {
            return MSG_REPORTS_SAY_IT;
        }
    }
    return MSG_NOTE_WHOLE_HINT;
}

static struct page_hero hero_of(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const char *most = TN(canvas, NOTE_MOST_S);
    switch (note_deadline_ms(app) != INT64_MAX ? NOTE_WAITS : app->visit.note.state) {
    case NOTE_WAITS:
        return (struct page_hero){
            .title = T(canvas, MSG_NOTE_WAIT), .line = T(canvas, MSG_NOTE_WHO), .icon = "talk"};
    case NOTE_LISTENS:
        return (struct page_hero){
            .title = T(canvas, MSG_NOTE_LISTENS),
            .line = T(canvas, note_is_whole(app) ? word_prompt(app) : MSG_NOTE_LISTENS_HINT),
            .icon = "talk"};
    case NOTE_IS_THERE:
    case NOTE_PLAYS:
        if (app->visit.note.is_steady) {
            return (struct page_hero){.title = T(canvas, MSG_NOTE_STEADY),
                                      .line = T(canvas, MSG_NOTE_STEADY_HINT),
                                      .icon = "alert"};
        }
        return (struct page_hero){.title = T(canvas, MSG_NOTE_IS_THERE),
                                  .line = T(canvas, MSG_NOTE_IS_THERE_HINT),
                                  .icon = "check",
                                  .icon_kind = HERO_SEAL};
    case NOTE_NONE:
        break;
    }
    return (struct page_hero){.title = T(canvas, MSG_NOTE_TITLE),
                              .line = TF(canvas, MSG_NOTE_HINT, most),
                              .icon = "talk"};
}

static bool is_said(const struct app *app)
{
    return app->visit.note.state == NOTE_IS_THERE || app->visit.note.state == NOTE_PLAYS;
}

/* How much of the minute is used, and beside it some words; it moves once a second. Returns its
 * height. */
static int view_bar(const struct ui *ui, struct box box, const struct canvas *canvas,
                    const char *words, colour back)
{
    const struct style *style = ui->style;
    struct text_block text = {.utf8 = words,
                              .type = TYPE_LEAD,
                              .align = ALIGN_RIGHT,
                              .role = ROLE_TEXT,
                              .ink = style->ink2,
                              .back = back};
    int height = style_px(style, BAR_PX), words_px = widget_text_width(ui, &text) + 1;
    struct box right = box_cut_right(&box, words_px);
    box_cut_right(&box, style->gap_px);
    right.h = 0;
    int line_px = widget_text(ui, right, &text);
    if (!ui->list) {
        return line_px;
    }
    struct box bar = {box.x, box.y + (line_px - height) / 2, box.w, height};
    draw_rect(ui->list, bar, height / 2, style->line);
    bar.w = (int)((int64_t)bar.w * canvas->app->visit.note.seconds / NOTE_MOST_S);
    if (bar.w >= height) {
        draw_rect(ui->list, bar, height / 2, style->accent.fill);
    }
    return line_px;
}

/* The seconds, as the biggest thing there is while somebody speaks, and the bar below them. */
static int view_seconds(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct style *style = ui->style;
    int pad = style_px(style, CARD_PAD_PX);
    struct text_block label = {.utf8 = T(canvas, is_said(app) ? MSG_NOTE_IN_ALL : MSG_NOTE_SO_FAR),
                               .type = TYPE_LEAD,
                               .role = ROLE_TEXT,
                               .ink = style->ink2,
                               .back = style->bg};
    bool is_low = style->orientation == LANDSCAPE && style->type_scale == SCALE_LARGE;
    struct text_block value = {
        .utf8 = TF(canvas, MSG_NOTE_SECONDS, TN(canvas, app->visit.note.seconds)),
        .type = is_said(app) || is_low ? TYPE_DISPLAY : TYPE_CLOCK,
        .face = FACE_BOLD,
        .line_height = LINES_TITLE,
        .align = ALIGN_CENTRE,
        .role = ROLE_TEXT,
        .ink = style->accent.deep,
        .back = style->bg};
    size_t mark = widget_card_begin(ui, box, CARD_FLAT);
    struct box in = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    in.y += widget_text(ui, in, &label);
    in.y += widget_text(ui, in, &value) + style->gap_px;
    in.y += view_bar(ui, in, canvas, TF(canvas, MSG_NOTE_MOST, TN(canvas, NOTE_MOST_S)), style->bg);
    in.y += pad;
    widget_card_end(ui, mark, in.y);
    return in.y - box.y;
}

/* Where what was said can be heard again a wide window, and one whose content is low, has room for
 * the bar only. */
static void put_seconds(const struct canvas *canvas, struct column *column)
{
    const struct style *style = &canvas->app->style;
    bool is_tight = style->orientation == LANDSCAPE || chrome_is_low(canvas);
    bool is_brief = is_tight && is_said(canvas->app);
    const char *seconds = TF(canvas, MSG_NOTE_SECONDS, TN(canvas, canvas->app->visit.note.seconds));
    column_gap(column, style->gap_px);
    if (is_brief) {
        column_put(column, view_bar, canvas, seconds, style->bg);
    } else {
        column_put(column, view_seconds, canvas);
    }
}

/* The examples tell of something amiss somewhere: they would mislead who has a wish or an opinion.
 */
static bool asks_where(const struct app *app)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    for (size_t i = 0; kind && i < kind->fields_len; i++) {
        if (kind->fields[i].kind == FIELD_PLACE) {
            return true;
        }
    }
    return false;
}

/* What one might say, for who does not know how to begin. */
static void put_examples(const struct canvas *canvas, struct column *column)
{
    const char *lines[] = {
        T(canvas, MSG_NOTE_EXAMPLE_WHAT),
        T(canvas, MSG_NOTE_EXAMPLE_WHERE),
        T(canvas, MSG_NOTE_EXAMPLE_SINCE),
    };
    column_points_if_room(column, &(struct points){.title = T(canvas, MSG_NOTE_EXAMPLES),
                                                   .lines = lines,
                                                   .n = sizeof lines / sizeof lines[0]});
}

static void put_button(const struct canvas *canvas, struct column *column,
                       const struct button *button)
{
    column_gap(column, style_px(&canvas->app->style, BUTTON_GAP_PX));
    column_put(column, widget_button, button);
}

/* What the form would have said of the request, and the way to it. */
static void put_whole(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    if (!kind) {
        return;
    }
    struct banner promise = answers_promise(canvas, kind);
    column_banner(column, &promise);
    if (card_is_in_use(app)) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "scan", T(canvas, MSG_NOTE_ON_CARD), NULL});
    }
    struct row form = {.tap = {.id = "note.form", .action = {ACT_GO, SCREEN_REQUEST, kind->id}},
                       .icon = "list",
                       .title = T(canvas, MSG_NOTE_FORM),
                       .end = ROW_CHEVRON};
    column_rows(column, &form, 1);
    const struct field *field = note_field(app);
    if (field != NULL && !text_is_empty(field->hint)) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", NULL, canvas_text(canvas, field->hint)});
    }
    concerns_put_row(canvas, column, kind->id);
}

static const char *word_consent(const struct canvas *canvas)
{
    struct consent_words words = consent_words_of(canvas);
    const char *const all[] = {words.who, words.kept, words.withdrawal, T(canvas, MSG_NOTE_WHO)};
    return consent_join(all, sizeof all / sizeof all[0], canvas->lang, canvas->arena);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct field *field = note_field(app);
    enum note_state state = app->visit.note.state;
    if (field && !note_is_whole(app)) {
        column_section(column, canvas_text(canvas, field->label), NULL);
    }
    form_help_put(column);
    if (app->visit.note.trouble == NOTE_WAS_SILENT) {
        column_banner(column, &(struct banner){TONE_RED, "alert", T(canvas, MSG_LISTEN_SILENT),
                                               T(canvas, MSG_LISTEN_SILENT_HINT)});
    } else if (!app->setup.can_record || app->visit.note.trouble == NOTE_HAS_FAILED) {
        column_banner(
            column, &(struct banner){TONE_RED, "alert", T(canvas, MSG_NOTE_FAILED),
                                     note_is_whole(app) ? NULL : T(canvas, MSG_NOTE_FAILED_HINT)});
    }
    if (state != NOTE_NONE) {
        put_seconds(canvas, column);
    }
    if (is_said(app) && !app->visit.note.is_to_send) {
        struct button play =
            state == NOTE_PLAYS
                ? button_of(canvas, "note.hush", NOTE_TAP_HUSH, MSG_NOTE_HUSH, "quiet")
                : button_of(canvas, "note.play", NOTE_TAP_PLAY, MSG_NOTE_PLAY, "speaker");
        struct button drop = button_of(canvas, "note.drop", NOTE_TAP_DROP, MSG_NOTE_AGAIN, "trash");
        put_button(canvas, column, &play);
        put_button(canvas, column, &drop);
    }
    column_gap(column, app->style.gap_px);
    column_text(column, &(struct text_block){.utf8 = word_consent(canvas),
                                             .type = TYPE_BODY,
                                             .role = ROLE_TEXT,
                                             .back = app->style.bg});
    if (note_is_whole(app)) {
        put_whole(canvas, column);
    } else if (app->setup.can_record && !is_said(app) && asks_where(app)) {
        put_examples(canvas, column);
    }
}

static struct button main_of(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    struct button button;
    switch (app->visit.note.state) {
    case NOTE_LISTENS:
        button = button_of(canvas, "note.stop", NOTE_TAP_STOP, MSG_NOTE_STOP, "check");
        break;
    case NOTE_IS_THERE:
    case NOTE_PLAYS:
        button = button_of(canvas, "note.keep", NOTE_TAP_KEEP, MSG_NOTE_KEEP, "check");
        break;
    default:
        button = button_of(canvas, "note.start", NOTE_TAP_START, MSG_NOTE_START, "talk");
        button.tap.state = app->visit.note.state == NOTE_WAITS ? TAP_BUSY : TAP_NORMAL;
        break;
    }
    if (note_is_whole(app) && app->visit.note.state != NOTE_NONE) {
        bool is_busy = app->visit.note.state == NOTE_WAITS || note_deadline_ms(app) != INT64_MAX ||
                       app->visit.submission.state == SUBMISSION_SENT;
        button =
            button_of(canvas, "submit", NOTE_TAP_SEND,
                      app->visit.note.is_steady ? MSG_NOTE_SEND_ANYWAY : MSG_NOTE_SEND, "send");
        button.tap.is_submit = true;
        button.tap.state = is_busy                       ? TAP_BUSY
                           : app->visit.note.seconds > 0 ? TAP_NORMAL
                                                         : TAP_DISABLED;
    }
    button.kind = BUTTON_FILLED;
    return button;
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button button = main_of(canvas);
    struct page_hero hero = hero_of(canvas);
    chrome_hero(canvas, &rest, &hero);
    chrome_column_submit(canvas, rest, "list.note", hero.title, body, &button,
                         app->setup.can_record ? 1 : 0);
}

static void follow(struct app *app, struct effects *effects)
{
    const struct field *field = note_field(app);
    if (app->visit.note.is_to_send && is_said(app) && field && note_deadline_ms(app) == INT64_MAX) {
        const struct request_kind *kind =
            catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
        app->visit.note.is_to_send = false;
        app->visit.draft.answers[field - kind->fields].note_s = app->visit.note.seconds;
        answers_send(app, effects);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    app->visit.note.send_by_ms = 0; /* Leaving must not lose a request that waits for its words. */
    follow(app, effects);
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return action->kind != ACT_END;
    }
    if (action->kind == ACT_GO) { /* what was said is not kept behind another page */
        app_forget(app, SCREEN_NOTE);
        draft_wipe(&app->visit.draft);
    }
    return note_act(app, action, effects);
}

const struct screen screen_note = {
    .name = "note", .is_entering = true, .view = view, .act = act, .follow = follow};
