/* One amenity: where it is, what is free, and one touch for whoever finds it otherwise. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/riders.h"
#include "features/riders/essentials.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/screens/riders/riders.h"
#include "service/intent/broken_amenity.h"

static const struct amenity_news *news_of(const struct app *app, const struct amenity *amenity)
{
    static const struct amenity_news nothing;
    const struct amenity_news *all = app->model.boards.amenities;
    return all ? &all[amenity - catalogue_amenities(app->setup.catalogue)] : &nothing;
}

static const struct plan_point *point_of(const struct app *app, const struct amenity *amenity)
{
    const struct ground_plan *plan = catalogue_find_plan(app->setup.catalogue, app->setup.station);
    return plan ? plan_find_point(plan, amenity->id) : NULL;
}

/* The point whose hours keep visitors from the amenity now, or NULL. An amenity without a point of
 * its own is indoors, so it waits for the next door of the station to open. */
static const struct plan_point *shut_point_of(const struct app *app, const struct amenity *amenity)
{
    const struct ground_plan *plan = catalogue_find_plan(app->setup.catalogue, app->setup.station);
    const struct plan_point *own = point_of(app, amenity), *next = NULL;
    int32_t now_s = second_of_instant(app->setup.now), least_s = DAY_S;
    for (size_t i = 0; plan && !app->setup.has_lost_time && i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        if (own ? point != own : point->kind != POINT_DOOR) {
            continue;
        }
        if (point_is_open(point, now_s)) {
            return NULL;
        }
        int32_t wait_s = (point->opens_s - now_s + DAY_S) % DAY_S;
        if (wait_s < least_s) {
            least_s = wait_s;
            next = point;
        }
    }
    return next;
}

bool amenity_needs_plan(const struct app *app, const struct amenity *amenity)
{
    const struct plan_point *point = point_of(app, amenity);
    return point && (point->kind == POINT_BATTERY || point->kind == POINT_PARKING ||
                     point->kind == POINT_REPAIR);
}

/* Returns when the amenity can be reached again: now if it can, and 0 if no day is in sight. */
static instant find_opening(const struct app *app, const struct amenity *amenity)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station = catalogue_find_station(catalogue, app->setup.station);
    const struct plan_point *point = shut_point_of(app, amenity), *own = point_of(app, amenity);
    instant at = app->setup.now;
    if (point != NULL) {
        at += (point->opens_s - second_of_instant(at) + DAY_S) % DAY_S;
    }
    if (station == NULL || app->setup.has_lost_time || amenity_needs_plan(app, amenity) ||
        !catalogue_is_for(amenity->station, station->id)) {
        return at;
    }
    /* The hours on the site map replace those of the week, but not a closure. */
    struct station_presence presence = presence_find(catalogue, station, at);
    return presence.door == STATION_DOOR_SHUT && (own == NULL || presence.closure != NULL)
               ? presence_find_change(catalogue, station, PRESENCE_OPEN, at)
               : at;
}

struct tag amenity_tag(const struct canvas *canvas, const struct amenity *amenity,
                       enum amenity_words words)
{
    const struct amenity_state *state = &news_of(canvas->app, amenity)->state;
    if (state->is_out) {
        return (struct tag){.label = T(canvas, MSG_AMENITY_BROKEN), .tone = TONE_RED};
    }
    if (amenity_is_doubted(&amenity->use, state)) {
        enum msg said = words == AMENITY_BRIEF ? MSG_AMENITY_REPORTED_BRIEF : MSG_AMENITY_REPORTED;
        return (struct tag){.label = T(canvas, said), .tone = TONE_YELLOW};
    }
    instant now = canvas->app->setup.now, opens_at = find_opening(canvas->app, amenity);
    if (opens_at < now || opens_at >= now + DAY_S) {
        return (struct tag){.label = T(canvas, MSG_AMENITY_CLOSED), .tone = TONE_GREY};
    }
    if (opens_at > now) {
        const char *opens = text_clock(canvas->arena, opens_at);
        enum msg shut = words == AMENITY_BRIEF ? MSG_AMENITY_OPENS : MSG_AMENITY_SHUT;
        return (struct tag){.label = TF(canvas, shut, opens), .tone = TONE_GREY};
    }
    if (state->is_full) {
        return (struct tag){.label = T(canvas, MSG_AMENITY_FULL), .tone = TONE_YELLOW};
    }
    enum msg free = words == AMENITY_BRIEF ? MSG_AMENITY_FREE_BRIEF : MSG_AMENITY_FREE;
    return (struct tag){.label = state->free > 0 ? TF(canvas, free, TN(canvas, state->free)) : NULL,
                        .tone = TONE_GOOD};
}

/* Makes the spaces unbreakable, so that a line ends only between two facilities. */
static const char *keep_together(struct arena *arena, const char *words)
{
    for (const char *space; (space = strchr(words, ' ')) != NULL;) {
        words = arena_printf(arena, "%.*s\u00a0%s", (int)(space - words), words, space + 1);
    }
    return words;
}

const char *amenities_line(const struct canvas *canvas)
{
    enum { MOST = 3 };
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const char *parts[MOST];
    size_t n = 0;
    for (size_t i = 0; catalogue && i < catalogue_len(catalogue, CONTENT_AMENITY) && n < MOST;
         i++) {
        const struct amenity *amenity = &catalogue_amenities(catalogue)[i];
        const char *state = amenity_tag(canvas, amenity, AMENITY_BRIEF).label;
        if (state) {
            const char *part =
                TF(canvas, MSG_AMENITY_IS, canvas_text(canvas, amenity->name), state);
            parts[n++] = canvas->lang == LANG_EN ? keep_together(canvas->arena, part) : part;
        }
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

static struct tap make_tap(const struct canvas *canvas, enum screen_id screen, const char *id)
{
    return (struct tap){.id = arena_printf(canvas->arena, "amenity.%s", id),
                        .action = {ACT_GO, screen, id}};
}

/* An amenity leads to its own page, or to the site map if it is outdoors and can be used now. */
static struct cell make_cell(const struct canvas *canvas, const struct amenity *amenity)
{
    struct tag state = amenity_tag(canvas, amenity, AMENITY_BRIEF);
    bool is_on_plan = state.tone == TONE_GOOD && amenity_needs_plan(canvas->app, amenity);
    return (struct cell){
        .tap = make_tap(canvas, is_on_plan ? SCREEN_PLAN : SCREEN_AMENITY, amenity->id),
        .icon = amenity->icon,
        .label = canvas_text(canvas, amenity->name),
        .state = state.label ? state.label : T(canvas, MSG_AMENITY_WORKS),
        .is_out = state.tone != TONE_GOOD,
    };
}

size_t amenities_make_cells(const struct canvas *canvas, size_t most, struct cell **out)
{
    const struct app_setup *setup = &canvas->app->setup;
    struct lacking_amenity lacking[ESSENTIAL_COUNT];
    size_t len = catalogue_len(setup->catalogue, CONTENT_AMENITY), n = 0;
    size_t lacking_len = essentials_list_lacking(setup->catalogue, setup->station, lacking);
    struct cell *cells = *out = arena_array(canvas->arena, len + ESSENTIAL_COUNT, sizeof *cells);
    bool *may_go = arena_array(canvas->arena, len + ESSENTIAL_COUNT, sizeof *may_go);
    for (size_t i = 0; i < len; i++) {
        const struct amenity *amenity = &catalogue_amenities(setup->catalogue)[i];
        if (catalogue_is_for(amenity->station, setup->station)) {
            may_go[n] = amenity->essential == ESSENTIAL_COUNT;
            cells[n++] = make_cell(canvas, amenity);
        }
    }
    for (const struct lacking_amenity *one = lacking; one < lacking + lacking_len && n < most;
         one++) {
        cells[n++] = (struct cell){.tap = make_tap(canvas, SCREEN_AMENITY, one->id),
                                   .icon = one->icon,
                                   .label = canvas_text(canvas, one->name),
                                   .state = T(canvas, MSG_AMENITY_NONE_BRIEF),
                                   .is_out = true};
    }
    for (size_t i = n; i > 0 && n > most; i--) {
        if (may_go[i - 1]) {
            memmove(&cells[i - 1], &cells[i], (n - i) * sizeof *cells);
            n--;
        }
    }
    return n < most ? n : most;
}

size_t amenities_make_lacking_rows(const struct canvas *canvas, struct row out[ESSENTIAL_COUNT])
{
    const struct app *app = canvas->app;
    struct lacking_amenity lacking[ESSENTIAL_COUNT];
    size_t n = essentials_list_lacking(app->setup.catalogue, app->setup.station, lacking);
    for (size_t i = 0; i < n; i++) {
        out[i] = (struct row){
            .tap = make_tap(canvas, SCREEN_AMENITY, lacking[i].id),
            .icon = lacking[i].icon,
            .title = canvas_text(canvas, lacking[i].name),
            .line = text_is_empty(lacking[i].nearest)
                        ? NULL
                        : TF(canvas, MSG_AMENITY_NEAREST, canvas_text(canvas, lacking[i].nearest)),
            .tag = {.label = T(canvas, MSG_AMENITY_NONE), .tone = TONE_GREY},
            .end = ROW_CHEVRON};
    }
    return n;
}

/* ---- its page; the location's arg counts what was said on it ---- */

static const struct amenity *amenity_of(const struct app *app)
{
    return catalogue_find_amenity(app->setup.catalogue, app_location(app)->ref);
}

/* Returns what is being done about a fault, or NULL. */
static const char *say_repair(const struct canvas *canvas, const struct amenity *amenity)
{
    const struct amenity_news *news = news_of(canvas->app, amenity);
    if (news->state.is_out) {
        instant last = instant_of_day(amenity->broken_until, 0);
        return TF(canvas, MSG_AMENITY_OUT_UNTIL,
                  text_day_near(canvas->arena, canvas->lang, last, canvas->app->setup.now));
    }
    return !news->state.is_broken    ? NULL
           : news->ticket[0] == '\0' ? T(canvas, MSG_AMENITY_UNMENDED)
           : amenity->use.places > 1 ? T(canvas, MSG_AMENITY_ONE_FILED)
                                     : T(canvas, MSG_AMENITY_FILED);
}

/* The page's one statement: what came of the visitor's report, or else the amenity's state. It is
 * always as high as its highest form, so that the buttons below it stay where they are. */
static void put_state(const struct canvas *canvas, struct column *column,
                      const struct amenity *amenity)
{
    const struct app *app = canvas->app;
    const struct intent_answer *answer = &app->visit.submission.answer;
    const char *state = amenity_tag(canvas, amenity, AMENITY_WHOLE).label;
    const char *repair = say_repair(canvas, amenity);
    struct readout now = {.label = T(canvas, MSG_AMENITY_NOW),
                          .side = repair,
                          .value = state ? state : T(canvas, MSG_AMENITY_WORKS),
                          .type = TYPE_TITLE};
    enum { THANKS, UNTOLD, FAILED, LONGEST, BANNERS };
    const struct banner banners[BANNERS] = {
        {TONE_GOOD, "check", T(canvas, MSG_AMENITY_THANKS), repair ? repair : now.value},
        {TONE_YELLOW, "wifioff", T(canvas, MSG_RESULT_STORED),
         desk_phone_say(canvas, desk_phone(app), NULL)},
        {TONE_RED, "alert", T(canvas, MSG_AMENITY_FAILED), T(canvas, MSG_RESULT_FAILED_HINT)},
        {TONE_GOOD, "check", T(canvas, MSG_AMENITY_THANKS), T(canvas, MSG_AMENITY_ONE_FILED)}};
    struct readout highest = now;
    highest.side = T(canvas, MSG_AMENITY_ONE_FILED);
    highest.value = amenity->use.places <= 1 ? T(canvas, MSG_AMENITY_REPORTED) : now.value;
    int height = column_height(column, card_readout, &now);
    for (int i = 0; i <= BANNERS; i++) {
        int own = i < BANNERS ? column_height(column, widget_banner, &banners[i])
                              : column_height(column, card_readout, &highest);
        height = own > height ? own : height;
    }
    bool has_said =
        app_location(app)->arg > 0 && app->visit.submission.state == SUBMISSION_ANSWERED;
    struct box box = column_take(column, height);
    if (has_said && (answer->status != OK || answer->verdict.code == VERDICT_REFUSED)) {
        widget_banner(&column->ui, box, &banners[FAILED]);
    } else if (news_of(app, amenity)->is_untold && !news_of(app, amenity)->state.is_out) {
        widget_banner(&column->ui, box, &banners[UNTOLD]);
    } else if (has_said) {
        widget_banner(&column->ui, box, &banners[THANKS]);
    } else {
        card_readout(&column->ui, box, &now);
    }
}

static struct button say_button(const struct canvas *canvas, const char *how, const char *icon)
{
    bool is_busy = canvas->app->visit.submission.state == SUBMISSION_SENT;
    return (struct button){.tap = {.id = arena_printf(canvas->arena, "say.%s", how),
                                   .action = {ACT_MOVE, OP_CONDITION, how},
                                   .state = is_busy ? TAP_BUSY : TAP_NORMAL,
                                   .is_submit = true},
                           .label = text_word(canvas->lang, "amenity_say", how),
                           .icon = icon};
}

static bool takes_reports(const struct app *app, const struct amenity *amenity)
{
    return !news_of(app, amenity)->state.is_out;
}

/* A report that was made leaves its place empty, so that nothing else comes under the finger. */
static void put_says(const struct canvas *canvas, struct column *column,
                     const struct amenity *amenity)
{
    const struct app *app = canvas->app;
    const struct amenity_news *news = news_of(app, amenity);
    struct button buttons[2] = {0};
    int n = 0;
    if (amenity->use.places > 0) {
        buttons[n] = news->state.is_full ? buttons[n] : say_button(canvas, "full", "users");
        n++;
    }
    /* Another one of several may break after the first one's report was closed. */
    bool may_report = !news->state.is_broken ||
                      (amenity->use.places > 1 && news->ticket[0] == '\0' && !news->is_untold);
    if (catalogue_find_repair(app->setup.catalogue, app->setup.station)) {
        buttons[n] = may_report ? say_button(canvas, "broken", "wrench") : buttons[n];
        n++;
    }
    if (n == 0 || !takes_reports(app, amenity)) {
        return;
    }
    const char *question = T(canvas, MSG_AMENITY_SAY);
    int heading_px = column_height(column, page_section, question, NULL) + app->style.gap_px;
    column_space(column);
    struct box box = column_take(column, heading_px + app->style.button_px);
    if (buttons[0].label != NULL || buttons[1].label != NULL) {
        question = app_location(app)->arg > 0 ? T(canvas, MSG_AMENITY_SAY_MORE) : question;
        page_section(&column->ui, (struct box){box.x, box.y, box.w, 0}, question, NULL);
        widget_buttons(&column->ui, box_cut_bottom(&box, app->style.button_px), buttons, n);
    }
}

/* Whether the last thing that this visitor has sent is a report of this amenity. */
static bool has_just_reported(const struct app *app, const struct amenity *amenity)
{
    const struct submission *sent = &app->visit.submission;
    return sent->state == SUBMISSION_ANSWERED && sent->intent.kind == OP_FILE &&
           sent->answer.token[0] != '\0' && str_starts(sent->intent.file.spot, AMENITY_SPOT) &&
           str_equal(sent->intent.file.spot + strlen(AMENITY_SPOT), amenity->id);
}

/* The buttons that end a report are in the bottom bar, away from those that make one. */
static void put_bottom(const struct canvas *canvas, struct box *rest, const struct amenity *amenity)
{
    const struct amenity_news *news = news_of(canvas->app, amenity);
    bool may_close = news->has_open_report && clerk_is_in(&canvas->app->visit.staff.clerk);
    const char *ends[] = {news->state.is_full ? "free" : NULL,
                          news->state.is_broken || may_close ? AMENITY_MENDED : NULL};
    struct button buttons[2];
    size_t n = 0;
    for (size_t i = 0; i < 2 && takes_reports(canvas->app, amenity); i++) {
        if (ends[i] != NULL) {
            buttons[n++] = say_button(canvas, ends[i], NULL);
        }
    }
    /* Nothing has been mended in the moment since his own report, but he may take it back. */
    if (n > 0 && news->state.is_broken && has_just_reported(canvas->app, amenity)) {
        buttons[n - 1].label = T(canvas, MSG_AMENITY_MISTAKEN);
        buttons[n - 1].tap.action.ref = "mistaken";
    }
    if (n < 2 && app_location(canvas->app)->arg > 0) {
        buttons[n++] = (struct button){
            .tap = {.id = "amenity.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
            .label = T(canvas, MSG_NAV_DONE),
            .kind = BUTTON_FILLED};
    } else if (n < 2 && point_of(canvas->app, amenity)) {
        buttons[n++] = (struct button){
            .tap = {.id = "amenity.plan", .action = {ACT_GO, SCREEN_PLAN, amenity->id}},
            .label = T(canvas, MSG_LEND_WHERE),
            .icon = "map"};
    }
    chrome_bottom(canvas, rest, buttons, n);
}

/* What goes with an amenity, such as its cups, is reported on the form. The row quotes the form's
 * ready-made phrases. */
static void put_form(const struct canvas *canvas, struct column *column)
{
    const struct app_setup *setup = &canvas->app->setup;
    const struct request_kind *kind = catalogue_find_repair(setup->catalogue, setup->station);
    if (kind == NULL || kind->visitors == 0 || kind->fields_len == 0 ||
        kind->fields[0].options_len == 0) {
        return;
    }
    enum { MOST = 3 };
    const char *phrases[MOST];
    size_t n = 0;
    for (; n < MOST && n < kind->fields[0].options_len; n++) {
        phrases[n] = canvas_text(canvas, kind->fields[0].options[n].name);
    }
    const struct row row = {
        .tap = {.id = "amenity.form", .action = {ACT_GO, SCREEN_REQUEST, kind->id}},
        .icon = kind->icon,
        .title = canvas_text(canvas, kind->name),
        .line = text_join(canvas->arena, canvas->lang, phrases, n),
        .end = ROW_CHEVRON};
    column_space(column);
    column_rows(column, &row, 1);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct amenity *amenity = amenity_of(canvas->app);
    column->is_changing = true;
    put_state(canvas, column, amenity);
    put_says(canvas, column, amenity);
    put_form(canvas, column);
}

static void put_lacking(const struct canvas *canvas, struct column *column)
{
    const struct row *row = canvas->subject;
    column_text(column,
                &(struct text_block){
                    .utf8 = row->line, .type = TYPE_TITLE, .face = FACE_BOLD, .role = ROLE_TEXT});
}

static void view_lacking(struct canvas *canvas, struct box rest)
{
    struct row *rows = arena_array(canvas->arena, ESSENTIAL_COUNT, sizeof *rows);
    size_t n = amenities_make_lacking_rows(canvas, rows);
    for (const struct row *row = rows; row < rows + n; row++) {
        if (str_equal(row->tap.action.ref, app_location(canvas->app)->ref)) {
            canvas->subject = row;
            chrome_bottom(canvas, &rest, NULL, 0);
            chrome_outcome(
                canvas, rest,
                &(struct page_hero){.title = row->title, .line = row->tag.label, .icon = row->icon},
                "list.amenity", put_lacking);
            return;
        }
    }
    chrome_gone(canvas, rest);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct amenity *amenity = amenity_of(app);
    if (!amenity) {
        view_lacking(canvas, rest);
        return;
    }
    const char *name = canvas_text(canvas, amenity->name);
    put_bottom(canvas, &rest, amenity);
    chrome_outcome(canvas, rest,
                   &(struct page_hero){.title = name,
                                       .line = canvas_text(canvas, amenity->line),
                                       .icon = amenity->icon},
                   "list.amenity", body);
}

static void fill_broken(const struct app *app, const struct amenity *amenity,
                        const struct request_kind *kind, struct intent *intent)
{
    intent->person.erase_days = kind->contact.erase_days; /* A card lists the report so long. */
    intent->kind = OP_FILE;
    intent->revision = app->setup.catalogue->revision;
    str_copy(intent->file.request, sizeof intent->file.request, kind->id);
    str_copy(intent->file.grid, sizeof intent->file.grid, kind->grid);
    str_copy(intent->file.urgency, sizeof intent->file.urgency,
             request_pick_urgency(kind, NULL, 0)->id);
    (void)intent_name_amenity(intent, amenity); /* A name alone always fits. */
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    const struct amenity *amenity = amenity_of(app);
    const struct request_kind *repair =
        catalogue_find_repair(app->setup.catalogue, app->setup.station);
    if (action->kind != ACT_MOVE || !amenity) {
        return false;
    }
    struct intent intent = {.kind = OP_CONDITION, .file = {.spot = ""}};
    if (str_equal(action->ref, "broken") && repair) {
        fill_broken(app, amenity, repair, &intent);
    } else if (str_equal(action->ref, "mistaken")) {
        const struct intent_answer *filed = &app->visit.submission.answer;
        intent.kind = OP_WITHDRAW;
        str_copy(intent.move.ticket, sizeof intent.move.ticket, filed->ticket);
        str_copy(intent.move.token, sizeof intent.move.token, filed->token);
    } else {
        bool is_checked =
            str_equal(action->ref, AMENITY_MENDED) && clerk_is_in(&app->visit.staff.clerk);
        str_copy(intent.condition.amenity, sizeof intent.condition.amenity, amenity->id);
        str_copy(intent.condition.how, sizeof intent.condition.how,
                 is_checked ? AMENITY_CHECKED : action->ref);
    }
    app_location_mutable(app)->arg++;
    app_send(app, &intent, effects);
    return true;
}

const struct screen screen_amenity = {
    .name = "amenity", .load = amenities_load, .view = view, .act = act};
