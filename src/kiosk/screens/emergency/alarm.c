#include "kiosk/screens/emergency/alarm.h"

#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "features/emergency/pages.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/written.h"

enum { RINGS_EVERY_MS = 20 * 1000, OPEN_MAX = 16, ROWS_MAX = 8 };

static const struct emergency *emergency_of(const struct app *app)
{
    return catalogue_find_emergency(app->setup.catalogue, app->setup.station);
}

bool sos_button(const struct canvas *canvas, struct button *out)
{
    *out = (struct button){.tap = {.id = "nav.sos", .action = {ACT_GO, SCREEN_SOS, ""}},
                           .label = T(canvas, MSG_SOS_TITLE),
                           .icon = "alert",
                           .kind = BUTTON_ALARM};
    return emergency_of(canvas->app) != NULL;
}

/* ---- 紧急求助 ---- */

/* This visitor's own; else an earlier one from here that is still open, so that nobody rings
 * twice. */
static void load_sos(struct app *app)
{
    char kiosk[META_VALUE_MAX];
    struct alert *alert = &app->model.alert;
    struct store *store = app->setup.store;
    struct alarm *open = arena_array(&app->model.arena, OPEN_MAX, sizeof *open);
    if (store == NULL || !store_meta_get(store, "kiosk", kiosk, sizeof kiosk)) {
        return;
    }
    bool is_found = alarm_find(store, app->visit.sos.id, open);
    const struct alarm *own = open;
    size_t n = is_found ? 0 : alarm_list(store, app->setup.station, 0, open, OPEN_MAX);
    for (size_t i = 0; i < n && !is_found; i++) {
        own = &open[i];
        is_found = own->taken_at == 0 && app->setup.now < own->due_at && own->kind[0] == '\0' &&
                   str_equal(own->kiosk, kiosk);
    }
    if (is_found) {
        alert->own = own;
        alert->is_told = alarm_is_told(store, own) && app->link.state != LINK_NONE;
        staff_read_name(app, own->taken_by, alert->taker);
    }
}

/* Side by side, each as large as its third allows. */
static int put_numbers(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    static const struct {
        const char *number;
        enum msg what;
    } all[] = {{"119", MSG_SOS_FIRE}, {"120", MSG_SOS_ILL}, {"110", MSG_SOS_POLICE}};
    const struct style *style = ui->style;
    struct accent red = style_accent(style, AUDIENCE_ALARM);
    struct ui dry = widget_dry(ui);
    int height = 0, gap = style->gap_px;
    for (int pass = 0; pass < 2; pass++) {
        for (int i = 0; i < 3; i++) {
            struct box at = box_column((struct box){box.x, box.y, box.w, height}, i, 3, gap);
            struct text_block text = {.utf8 = all[i].number,
                                      .type =
                                          style->orientation == PORTRAIT ? TYPE_CLOCK : TYPE_CODE,
                                      .face = FACE_BOLD,
                                      .line_height = LINES_TITLE,
                                      .align = ALIGN_CENTRE,
                                      .role = ROLE_TEXT,
                                      .ink = red.deep,
                                      .back = red.tint};
            if (pass == 1 && ui->list != NULL) {
                draw_rect(ui->list, at, gap, red.tint);
            }
            const struct ui *pen = pass == 0 ? &dry : ui;
            int y = gap / 2;
            y += widget_text(pen, (struct box){at.x, at.y + y, at.w, 0}, &text);
            text.utf8 = T(canvas, all[i].what);
            text.type = TYPE_LEAD;
            y += widget_text(pen, (struct box){at.x, at.y + y, at.w, 0}, &text) + gap;
            height = y > height ? y : height;
        }
    }
    return height;
}

static struct banner standing_of(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct alert *alert = &app->model.alert;
    if (app->visit.sos.has_failed || !app_can_send(app, OP_SOS) || app->link.is_refused) {
        return (struct banner){TONE_RED, "phone", T(canvas, MSG_SOS_CANNOT), NULL};
    }
    if (alert->own == NULL) {
        return (struct banner){TONE_BLUE, "info", T(canvas, MSG_SOS_THEN), NULL};
    }
    if (alert->own->closed_at != 0) {
        return (struct banner){TONE_BLUE, "check", T(canvas, MSG_SOS_OVER), NULL};
    }
    if (alert->own->taken_at != 0) {
        return (struct banner){TONE_GOOD, "user",
                               alert->taker[0] != '\0'
                                   ? TF(canvas, MSG_CALL_COMING_BY, alert->taker)
                                   : T(canvas, MSG_CALL_COMING),
                               NULL};
    }
    return alert->is_told ? (struct banner){TONE_YELLOW, "bell", T(canvas, MSG_SOS_RINGS),
                                            T(canvas, MSG_SOS_RINGS_HINT)}
                          : (struct banner){TONE_RED, "phone", T(canvas, MSG_SOS_ONLY_HERE),
                                            T(canvas, MSG_SOS_ONLY_HERE_HINT)};
}

/* On a day off nobody hears the desk's phone, whatever the hour. */
static void put_duty(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct desk_phone phone = desk_phone(app);
    const char *label = desk_phone_words(canvas, &phone, MSG_CALL_PHONE);
    if (written_find_desk(app) == DESK_EMPTY) {
        const struct station *station =
            catalogue_find_station(app->setup.catalogue, app->setup.station);
        bool has_other = station->night_phone[0] != '\0';
        phone.number = has_other ? station->night_phone : station->phone;
        label = T(canvas, has_other ? MSG_SOS_DUTY_PHONE : MSG_CALL_PHONE);
    }
    column_figure(column,
                  &(struct readout){.label = label, .value = phone.number, .type = TYPE_CODE});
}

static void body_sos(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    const struct alarm *own = app->model.alert.own;
    struct banner standing = standing_of(canvas);
    column_title(column, T(canvas, MSG_SOS_FIRST), NULL);
    if (own != NULL) {
        column_banner(column, &standing);
    }
    column_space(column);
    column_put(column, put_numbers, canvas);
    if (own == NULL) {
        column_banner(column, &standing);
    }
    put_duty(canvas, column);
    /* Only who raised it takes it back; and not where a frightened finger goes on tapping. */
    if (own != NULL && own->closed_at == 0 && str_equal(own->id, app->visit.sos.id)) {
        column_chips(column,
                     &(struct chip){.tap = {.id = "sos.off", .action = {.kind = ACT_CALL_OFF}},
                                    .label = T(canvas, MSG_SOS_MISTAKE)},
                     1);
    }
    if (station != NULL) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "pin", T(canvas, MSG_SOS_ADDRESS),
                                       arena_printf(canvas->arena, "%s %s",
                                                    canvas_text(canvas, station->area),
                                                    canvas_text(canvas, station->address))});
    }
    column_banner(column, &(struct banner){TONE_BLUE, "sms", T(canvas, MSG_SOS_DEAF), NULL});
}

static void view_sos(const struct app *app, struct canvas *canvas)
{
    const struct alarm *own = app->model.alert.own;
    bool is_open = own != NULL && own->closed_at == 0;
    struct box rest = chrome_begin(canvas);
    struct button call = {.tap = {.id = "sos.call",
                                  .action = {.kind = ACT_SOS},
                                  .state = app->visit.sos.sending != 0 ? TAP_BUSY : TAP_NORMAL},
                          .label = T(canvas, MSG_SOS_CALL),
                          .icon = "bell",
                          .kind = BUTTON_ALARM};
    chrome_bottom(canvas, &rest, &call, !is_open && app_can_send(app, OP_SOS) ? 1 : 0);
    chrome_column(canvas, rest, "list.sos", T(canvas, MSG_SOS_TITLE), body_sos);
}

static bool act_sos(struct app *app, const struct action *action, struct effects *effects)
{
    struct intent *intent = &app->lasting.sos;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    if (action->kind != ACT_SOS && action->kind != ACT_CALL_OFF) {
        return false;
    }
    if (app->visit.sos.sending != 0) {
        return true;
    }
    bool is_off = action->kind == ACT_CALL_OFF;
    memset(intent, 0, sizeof *intent);
    intent->id = app->visit.sos.sending = app_number(app);
    intent->kind = is_off ? OP_SOS_OFF : OP_SOS;
    intent->is_whole = true;
    snprintf(intent->whole.body, sizeof intent->whole.body, "{%s%s%s}", is_off ? "\"op\":\"" : "",
             is_off ? app->visit.sos.id : "", is_off ? "\"" : "");
    app_submit(app, intent, effects);
    /* A call comes out on paper at the counter, line or not. */
    if (!is_off && station != NULL && station->desk_printer_uri[0] != '\0') {
        call_load(app);
        call_desk(app, app_screen(app)->name, effects);
    }
    return true;
}

static bool stands_for(const struct app *app, const char *page)
{
    return emergency_of(app) != NULL && page[0] != '\0' && str_equal(emergency_of(app)->page, page);
}

const struct screen screen_sos = {
    .name = "sos", .stands_for = stands_for, .load = load_sos, .view = view_sos, .act = act_sos};

/* ---- what all screens say ---- */

bool alert_is_on(const struct app *app)
{
    return app->model.alert.ringing != NULL || app->model.alert.response != NULL;
}

static const char *ringing_words(const struct app *app, enum lang lang, struct arena *arena)
{
    return alarm_words(app->model.alert.ringing, app->setup.catalogue, app->setup.station, lang,
                       arena);
}

static struct banner ringing_banner(const struct canvas *canvas)
{
    return (struct banner){TONE_RED, "whistle",
                           ringing_words(canvas->app, canvas->lang, canvas->arena),
                           T(canvas, MSG_ALARM_FOR_STAFF)};
}

static struct points steps_of(const struct canvas *canvas, const struct response *response)
{
    const char **lines = arena_array(canvas->arena, response->steps_len, sizeof *lines);
    for (size_t i = 0; i < response->steps_len; i++) {
        lines[i] = canvas_text(canvas, response->steps[i]);
    }
    return (struct points){.lines = lines, .n = response->steps_len};
}

/* Shelters, then phones; returns how many. */
static size_t rows_of(const struct canvas *canvas, const struct response *response,
                      struct row out[ROWS_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < response->shelters_len && n < ROWS_MAX; i++) {
        out[n++] = (struct row){.icon = "pin",
                                .title = canvas_text(canvas, response->shelters[i].name),
                                .line = canvas_text(canvas, response->shelters[i].line)};
    }
    for (size_t i = 0; i < response->phones_len && n < ROWS_MAX; i++) {
        out[n++] = (struct row){.icon = "phone",
                                .title = response->phones[i].phone,
                                .line = canvas_text(canvas, response->phones[i].name)};
    }
    return n;
}

static const char *title_of(const struct canvas *canvas)
{
    const struct alert *alert = &canvas->app->model.alert;
    return alert->response != NULL
               ? TF(canvas, MSG_RESPONSE_BAR, canvas_text(canvas, alert->response->name))
               : T(canvas, alert->ringing != NULL ? MSG_ALARM_BAR : MSG_RESPONSE_NONE);
}

static void body_response(const struct canvas *canvas, struct column *column)
{
    const struct alert *alert = &canvas->app->model.alert;
    struct row rows[ROWS_MAX];
    column_title(column, title_of(canvas), NULL);
    if (alert->ringing != NULL) {
        struct banner banner = ringing_banner(canvas);
        column_banner(column, &banner);
    }
    if (alert->response != NULL) {
        struct points steps = steps_of(canvas, alert->response);
        size_t n = rows_of(canvas, alert->response, rows);
        column_points(column, &steps);
        if (n > 0) {
            column_titled_rows(column, T(canvas, MSG_RESPONSE_WHERE_TO), rows, n);
        }
    }
    put_duty(canvas, column);
}

static void view_response(const struct app *app, struct canvas *canvas)
{
    struct button sos;
    struct box rest = chrome_begin(canvas);
    (void)app;
    chrome_bottom(canvas, &rest, &sos, sos_button(canvas, &sos) ? 1 : 0);
    chrome_column(canvas, rest, "list.response", title_of(canvas), body_response);
}

const struct screen screen_response = {.name = "response", .view = view_response};

static struct box natural(struct box box)
{
    return (struct box){box.x, box.y, box.w, 0};
}

void alert_put(const struct canvas *canvas, struct box box)
{
    const struct alert *alert = &canvas->app->model.alert;
    const struct ui *ui = &canvas->ui;
    struct accent red = style_accent(ui->style, AUDIENCE_ALARM);
    struct ui dry = widget_dry(ui);
    struct row rows[ROWS_MAX];
    int gap = ui->style->gap_px;
    box_cut_top(&box, gap + widget_text(ui, natural(box),
                                        &(struct text_block){.utf8 = title_of(canvas),
                                                             .type = TYPE_TITLE,
                                                             .face = FACE_BOLD,
                                                             .line_height = LINES_TITLE,
                                                             .role = ROLE_TITLE,
                                                             .ink = red.on_head,
                                                             .back = red.head}));
    bool is_wide = ui->style->orientation == LANDSCAPE && alert->response != NULL;
    struct box right = box_column(box, 1, 2, gap),
               left = is_wide ? box_column(box, 0, 2, gap) : box;
    if (alert->ringing != NULL) {
        struct banner banner = ringing_banner(canvas);
        box_cut_top(&left, widget_banner(ui, natural(left), &banner) + gap);
    }
    if (alert->response == NULL) {
        return;
    }
    struct points steps = steps_of(canvas, alert->response);
    while (steps.n > 0 && card_points(&dry, natural(left), &steps) > left.h) {
        steps.n--;
    }
    if (steps.n > 0) {
        box_cut_top(&left, card_points(ui, natural(left), &steps) + gap);
    }
    box = is_wide ? right : left;
    size_t n = rows_of(canvas, alert->response, rows);
    while (n > 0 && widget_rows(&dry, natural(box), ROWS_CARD, rows, n) > box.h) {
        n--;
    }
    if (n > 0) {
        widget_rows(ui, natural(box), ROWS_CARD, rows, n);
    }
}

/* ---- ringing ---- */

static void take_answer(struct app *app, const struct intent_answer *answer)
{
    struct sos *sos = &app->visit.sos;
    if (sos->sending == answer->id) {
        sos->sending = 0;
        sos->has_failed = answer->kind == OP_SOS &&
                          (answer->status != OK || answer->verdict.code != VERDICT_ACCEPTED);
        if (answer->kind == OP_SOS && !sos->has_failed) {
            hex_encode(answer->op.bytes, sizeof answer->op.bytes, sos->id);
        }
    }
    app_load(app);
}

void alert_follow(struct app *app, const struct event *event, struct effects *effects)
{
    if (event->kind == EVENT_SUBMITTED && event->answer->id == app->lasting.sos.id) {
        take_answer(app, event->answer);
    }
    if (event->kind == EVENT_TOUCH_DOWN || event->kind == EVENT_TOUCH_UP ||
        event->kind == EVENT_KEY) {
        app->lasting.touched_ms = app->setup.at_ms;
    }
    /* Home would wait for ever for who is not there, and tell little from afar. */
    if (alert_is_on(app) && app_location(app)->screen == SCREEN_HOME && !visit_is_on(app) &&
        app->setup.at_ms - app->lasting.touched_ms >= IDLE_AFTER_S * 1000) {
        app_wipe(app, SCREEN_ATTRACT, effects);
    }
    if (app->model.alert.ringing == NULL) {
        app->lasting.rings_ms = 0;
        return;
    }
    if (app->setup.at_ms < app->lasting.rings_ms) {
        return;
    }
    struct arena arena = {0};
    app->lasting.rings_ms = app->setup.at_ms + RINGS_EVERY_MS;
    speak_try_again(app);
    /* It would be part of the note; and who listens to a page is not cut off. */
    if (!app->is_speaking && app_location(app)->screen != SCREEN_NOTE) {
        speak_passing(app,
                      arena_printf(&arena, "%s\n%s\n%s\n", text_get(LANG_ZH, MSG_ALARM_SAID),
                                   ringing_words(app, LANG_ZH, &arena),
                                   text_get(LANG_ZH, MSG_ALARM_SAID)),
                      LANG_ZH, effects);
    }
    arena_fini(&arena);
}
