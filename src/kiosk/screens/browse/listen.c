/* The screen of the voice search 说一说 (Say it). It shows that the kiosk listens, and then the
 * best results or what went wrong. */
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/elsewhere.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/listening.h"
#include "core/i18n/msg/search.h"
#include "kiosk/app/speak.h"
#include "kiosk/layout/spoken.h"
#include "kiosk/screens/browse/crisis_panel.h"
#include "kiosk/screens/browse/found.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/emergency/sos.h"

/* A visitor who hears the results read aloud cannot remember more than RESULTS_MAX. */
constexpr int RESULTS_MAX = 3;
constexpr int TRIES_BEFORE_HELP = 2;

static bool is_confidential(const struct app *app, const struct search_hit *hit)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    if (hit->kind == CONTENT_STATION) {
        return elsewhere_is_private(catalogue, hit->id);
    }
    if (hit->kind == CONTENT_SERVICE) {
        const struct service *service = catalogue_find_service(catalogue, hit->id);
        return service != nullptr &&
               disguise_find_for_service(catalogue, service, app->setup.station) != nullptr;
    }
    if (hit->kind == CONTENT_REQUEST) {
        const struct request_kind *kind = catalogue_find_request(catalogue, hit->id);
        return kind != nullptr && kind->is_confidential;
    }
    const struct series *series = hit->kind == CONTENT_SERIES || hit->kind == CONTENT_ROOM
                                      ? catalogue_find_bookable(catalogue, hit->id)
                                      : nullptr;
    return series != nullptr && series->is_confidential;
}

/* Returns whether even ordinary search results would reveal a private trouble to bystanders: the
 * search suggests one of the more private crises (those not shown in red), or its best result is
 * confidential. */
static bool is_private(const struct app *app)
{
    const struct finder *finder = &app->visit.finder;
    return finder->crisis != CRISIS_NONE ? !crisis_find_help(finder->crisis)->is_red
                                         : finder->n > 0 && is_confidential(app, &finder->hits[0]);
}

/* Returns the question of the station's form for messages that takes a voice note, or NULL. */
static const struct field *find_message(const struct app *app, const struct request_kind **kind)
{
    *kind = catalogue_find_message(app->setup.catalogue, app->setup.station);
    return *kind != nullptr && !app->link.is_refused && app->setup.can_record &&
                   !app->setup.has_microphone_failed
               ? request_first_field(*kind, FIELD_TEXT, FIELD_CLASS_PERSONAL)
               : nullptr;
}

static bool bar_holds_two(const struct app *app)
{
    return app->style.orientation == LANDSCAPE || app->visit.type_scale == SCALE_NORMAL;
}

/* ---- while it listens ---- */

static bool shows_levels(const struct app *app)
{
    return listen_is_busy(app) && app->visit.listening.state != LISTEN_SLOW;
}

/* Draws bars that move with the voice, so that a visitor who cannot read sees that the kiosk
 * hears. */
static int put_levels(const struct ui *ui, struct box box, const struct app *app, int height)
{
    int pitch = box.w / (LISTEN_LEVELS + 2), width = pitch / 2;
    colour fill = listen_is_recording(app) ? ui->style->accent.deep : ui->style->line;
    for (int i = 0; i < LISTEN_LEVELS; i++) {
        int bar = width + (height - width) * app->visit.listening.levels[i] / NOTE_LEVEL_MOST;
        draw_rect(ui->list,
                  (struct box){box.x + (i + 1) * pitch + width / 2, box.y + (height - bar) / 2,
                               width, bar},
                  width / 2, fill);
    }
    return height;
}

static struct button make_stop_button(const struct canvas *canvas)
{
    bool is_on = canvas->app->visit.listening.state == LISTEN_RECORDING;
    return (struct button){.tap = {.id = "listen.stop",
                                   .action = {ACT_NOTE, NOTE_TAP_STOP, nullptr},
                                   .state = is_on ? TAP_NORMAL : TAP_BUSY},
                           .label = T(canvas, MSG_NOTE_STOP),
                           .icon = "check",
                           .kind = BUTTON_FILLED};
}

static void put_listening(const struct canvas *canvas, struct column *column)
{
    const char *examples[] = {T(canvas, MSG_LISTEN_EXAMPLE_REPAIR),
                              T(canvas, MSG_LISTEN_EXAMPLE_HOURS)};
    size_t n = canvas->app->visit.listening.finds_repair ? 2 : 1;
    column_space(column);
    column_put(column, put_levels, canvas->app, column->box.h / 4);
    column_space(column);
    column_text(column, &(struct text_block){.utf8 = T(canvas, MSG_LISTEN_PRIVACY),
                                             .type = TYPE_BODY,
                                             .align = ALIGN_CENTRE,
                                             .role = ROLE_TEXT,
                                             .back = canvas->app->style.bg});
    column_points_if_room(
        column,
        &(struct points){.title = T(canvas, MSG_NOTE_EXAMPLES), .lines = examples + 2 - n, .n = n});
    if (!bar_holds_two(canvas->app)) {
        struct button sos = sos_button(canvas);
        column_space(column);
        column_put(column, widget_button, &sos);
    }
}

static void view_listening(const struct canvas *canvas, struct box rest)
{
    bool is_on = canvas->app->visit.listening.state == LISTEN_RECORDING;
    struct button mains[] = {make_stop_button(canvas), sos_button(canvas)};
    size_t n = bar_holds_two(canvas->app) ? 2 : 1;
    bool is_open = listen_is_recording(canvas->app);
    struct page_hero hero = {.title = T(canvas, is_on ? MSG_NOTE_LISTENS : MSG_NOTE_WAIT),
                             .line = T(canvas, is_open ? MSG_LISTEN_ASK : MSG_LISTEN_LOOKING),
                             .icon = is_open ? "microphone" : "search"};
    chrome_bottom(canvas, &rest, mains, n);
    chrome_hero(canvas, &rest, &hero);
    chrome_column(canvas, rest, "list.listen", hero.title, put_listening);
}

/* ---- the outcome ---- */

/* Returns whether to suggest another way than speaking, as after several tries or a fault of the
 * kiosk. Advice on how to speak would then blame the visitor. */
static bool needs_other_way(const struct app *app)
{
    enum listen_state state = app->visit.listening.state;
    return app->visit.listening.tries >= TRIES_BEFORE_HELP || !listen_is_offered(app) ||
           state == LISTEN_NO_MICROPHONE || state == LISTEN_SLOW || state == LISTEN_UNANSWERED;
}

static struct button make_again_button(const struct canvas *canvas)
{
    struct button again = spoken_make_button(canvas, "listen.again");
    again.label = T(canvas, MSG_LISTEN_AGAIN);
    bool is_next = canvas->app->visit.finder.state != FINDER_FOUND &&
                   canvas->app->visit.finder.crisis == CRISIS_NONE && !needs_other_way(canvas->app);
    again.kind = is_next ? BUTTON_FILLED : BUTTON_OUTLINE;
    return again;
}

static void put_other_ways(const struct canvas *canvas, struct column *column)
{
    const struct request_kind *kind;
    struct row rows[3];
    size_t n = 0;
    if (find_message(canvas->app, &kind) != nullptr) {
        rows[n++] = (struct row){.tap = {.id = "listen.note", .action = {.kind = ACT_WRITE}},
                                 .icon = "talk",
                                 .title = T(canvas, MSG_LISTEN_LEAVE_NOTE),
                                 .end = ROW_CHEVRON};
    }
    struct desk_phone phone = desk_phone(canvas->app);
    if (call_is_offered(canvas->app)) {
        rows[n++] = (struct row){.tap = {.id = "listen.call", .action = {.kind = ACT_CALL}},
                                 .icon = "bell",
                                 .title = T(canvas, MSG_SEARCH_CALL),
                                 .end = ROW_CHEVRON};
    } else if (!phone.is_unanswered) {
        rows[n++] =
            (struct row){.icon = "phone", .title = TF(canvas, MSG_LISTEN_PHONE, phone.number)};
    }
    rows[n++] = (struct row){.tap = {.id = "listen.all", .action = {ACT_GO, SCREEN_SERVICES, ""}},
                             .icon = "list",
                             .title = T(canvas, MSG_SEARCH_ALL),
                             .end = ROW_CHEVRON};
    column_titled_rows(column, T(canvas, MSG_LISTEN_OTHER_WAYS), rows, n);
}

/* Adds the voice search's results to the column, under `heading` unless it is NULL. */
static void put_results(const struct canvas *canvas, struct column *column, const char *heading)
{
    const struct app *app = canvas->app;
    struct row *rows;
    size_t n = found_rows(canvas, &rows);
    bool hides_all = is_private(app) || n != app->visit.finder.n;
    for (size_t i = 0; i < n; i++) {
        rows[i].tag = (struct tag){};
        if (hides_all || is_confidential(app, &app->visit.finder.hits[i])) {
            rows[i].tap.secrecy = SECRECY_ALL;
        }
    }
    if (n > 0 && heading != nullptr) {
        column_titled_rows(column, heading, rows, n);
    } else if (n > 0) {
        column_rows(column, rows, n);
    }
}

static void put_outcome(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    bool is_found = app->visit.finder.state == FINDER_FOUND;
    if (app->visit.listening.state == LISTEN_HEARD) {
        struct text_block heard = spoken_make_line(canvas, app->visit.listening.words);
        heard.type = TYPE_LEAD; /* as high as the heading of a second column */
        column_space(column);
        column_text(column, &heard);
    }
    if (is_found) {
        put_results(canvas, column, nullptr);
    }
    if (needs_other_way(app)) {
        put_other_ways(canvas, column);
    }
    if (listen_is_offered(app) && !bar_holds_two(app)) {
        struct button again = make_again_button(canvas);
        column_space(column);
        column_put(column, widget_button, &again);
    }
    if (!is_found) {
        put_results(canvas, column, T(canvas, MSG_SEARCH_RELATED));
    }
    if (!is_found && !needs_other_way(app)) {
        const char *tips[] = {T(canvas, MSG_LISTEN_TIP_NEAR), T(canvas, MSG_LISTEN_TIP_SHORT)};
        column_points_if_room(column, &(struct points){.title = T(canvas, MSG_LISTEN_TIPS),
                                                       .lines = tips,
                                                       .n = sizeof tips / sizeof tips[0]});
    }
}

static enum msg name_outcome(const struct app *app)
{
    switch (app->visit.listening.state) {
    case LISTEN_HEARD:
        return app->visit.finder.state == FINDER_FOUND ? MSG_LISTEN_FOUND : MSG_LISTEN_NOT_FOUND;
    case LISTEN_SILENT:
        return app->visit.listening.tries >= TRIES_BEFORE_HELP ? MSG_LISTEN_STILL_SILENT
                                                               : MSG_LISTEN_SILENT;
    /* The visitor left this screen while the kiosk listened, and has come back. */
    case LISTEN_NONE:
        return MSG_LISTEN_TITLE;
    case LISTEN_SLOW:
        return MSG_LISTEN_SLOW;
    case LISTEN_UNANSWERED:
        return MSG_LISTEN_UNANSWERED;
    case LISTEN_NO_MICROPHONE:
        return MSG_NOTE_FAILED;
    default:
        return MSG_LISTEN_UNCLEAR;
    }
}

/* A cry for help may have been misheard, so every outcome offers the emergency page. */
static void view_outcome(const struct canvas *canvas, struct box rest)
{
    const struct app *app = canvas->app;
    bool is_found = app->visit.finder.state == FINDER_FOUND;
    struct button mains[] = {make_again_button(canvas), sos_quiet_button(canvas)};
    size_t n = listen_is_offered(app) && bar_holds_two(app) ? 2 : 1;
    struct page_hero hero = {.title = T(canvas, name_outcome(app)),
                             .icon = is_found ? "touch" : "info"};
    chrome_bottom(canvas, &rest, mains + 2 - n, n);
    chrome_hero(canvas, &rest, &hero);
    chrome_column(canvas, rest, "list.found", hero.title, put_outcome);
}

/* Draws the crisis panel with the alarm button in it. In the bottom bar, a late tap meant for
 * 说完了 (done speaking) could hit that button. */
static void put_crisis(const struct canvas *canvas, struct column *column)
{
    struct crisis_panel panel = {canvas, column_room(column), true};
    column_put(column, crisis_panel_put, &panel);
    if (canvas->app->visit.finder.state == FINDER_FOUND) {
        put_results(canvas, column, nullptr);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (shows_levels(app)) {
        view_listening(canvas, rest);
    } else if (app->visit.finder.crisis == CRISIS_NONE) {
        view_outcome(canvas, rest);
    } else {
        struct button again = make_again_button(canvas);
        chrome_bottom(canvas, &rest, &again, listen_is_offered(app) ? 1 : 0);
        chrome_column(canvas, rest, "list.found", T(canvas, MSG_LISTEN_TITLE), put_crisis);
    }
}

/* ---- what the screen does ---- */

static void load(struct app *app)
{
    struct finder *finder = &app->visit.finder;
    if (app->visit.listening.state == LISTEN_HEARD) {
        finder_set_heard(app, app->visit.listening.words);
        finder->n = finder->n < RESULTS_MAX ? finder->n : RESULTS_MAX;
    } else {
        finder_set_heard(app, text_get(app->visit.lang, MSG_LISTEN_EXAMPLE_REPAIR));
        /* An information page only gives advice, so it does not count as a way to report a
         * repair. */
        app->visit.listening.finds_repair =
            !finder_is_lacking(finder) && finder->hits[0].kind != CONTENT_PAGE;
        finder_wipe(app);
    }
}

static void open_message(struct app *app)
{
    const struct request_kind *kind;
    const struct field *field = find_message(app, &kind);
    if (field != nullptr) {
        draft_begin_request(&app->visit.draft, kind);
        app_go(app, SCREEN_FORM, kind->id);
        (void)note_open(app, kind, (size_t)(field - kind->fields), NOTE_TAP_OPEN);
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_NOTE:
        listen_stop(app, effects);
        return true;
    case ACT_WRITE:
        open_message(app);
        return true;
    case ACT_SOS:
        sos_raise(app, effects);
        return true;
    default:
        return false;
    }
}

/* Reads the outcome aloud once without being asked, because a visitor who uses the voice search may
 * be unable to read. */
static void follow(struct app *app, struct effects *effects)
{
    struct listening *listening = &app->visit.listening;
    if (listening->state == LISTEN_NONE || shows_levels(app) || listening->is_announced) {
        return;
    }
    listening->is_announced = true;
    if (speak_is_on(app) || app->visit.speaking.is_muted) {
        return;
    }
    if (is_private(app)) {
        speak_text(app, text_get(app->visit.lang, MSG_LISTEN_LOOK), effects);
    } else {
        speak_page(app, effects);
    }
}

const struct screen screen_listen = {
    .name = "listen", .load = load, .view = view, .act = act, .follow = follow};
