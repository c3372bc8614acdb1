/* What partners and neighbours offer, by kind of help, and the jobs nearby
 * (features/matching/offer.h). */
#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/neighbours.h"
#include "features/matching/content.h"
#include "features/matching/offer.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/promise_text.h"

static const struct matching *matching_of(const struct app *app)
{
    return catalogue_find_matching(app->setup.catalogue, app->setup.station);
}

static void load(struct app *app)
{
    app->model.offers_len = 0;
    if (app->setup.store) {
        app->model.offers =
            offer_list_at(app->setup.store, app->setup.catalogue, app->setup.station,
                          app->setup.now, &app->model.arena, &app->model.offers_len);
    }
}

/* The n-th of those that stand, of this kind of help; NULL for it: of the jobs. */
static const struct offer *offer_shown(const struct app *app, const struct help *help, size_t n)
{
    for (size_t i = 0; i < app->model.offers_len; i++) {
        const struct offer *offer = &app->model.offers[i];
        if (offer_stands(offer, app->setup.now) &&
            (help ? id_set_has(offer->kinds, help->id) : offer->sort == OFFER_JOB) && n-- == 0) {
            return offer;
        }
    }
    return NULL;
}

static const char *page_name(const struct canvas *canvas)
{
    const struct page *page =
        catalogue_find_page(canvas->app->setup.catalogue, app_location(canvas->app)->ref);
    return page ? canvas_text(canvas, page->name) : "";
}

/* Returns how many rows it made: none where content has lost the request. */
static size_t request_row(const struct canvas *canvas, const char *id, struct row *out)
{
    const struct request_kind *kind = catalogue_find_request(canvas->app->setup.catalogue, id);
    if (kind) {
        *out =
            (struct row){.tap = {.id = arena_printf(canvas->arena, "item.%s", kind->id),
                                 .action = {ACT_GO, SCREEN_REQUEST, kind->id}},
                         .icon = kind->icon,
                         .title = canvas_text(canvas, kind->name),
                         .line = promise_text_line(canvas, kind, canvas_text(canvas, kind->line)),
                         .end = ROW_CHEVRON};
    }
    return kind != NULL;
}

/* ---- the kinds ---- */

static struct row help_row(const struct canvas *canvas, const struct help *help)
{
    enum { NAMED = 3 };
    const char *names[NAMED];
    size_t n = 0;
    for (const struct offer *offer; n < NAMED && (offer = offer_shown(canvas->app, help, n)); n++) {
        names[n] = canvas_text(canvas, offer->what);
    }
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "help.%s", help->id),
                                .action = {ACT_GO, SCREEN_OFFERS_OF, help->id}},
                        .icon = help->icon,
                        .title = canvas_text(canvas, help->name),
                        .line =
                            n == 0 ? T(canvas, MSG_OFFERS_NONE)
                                   : arena_printf(canvas->arena, "%s%s",
                                                  text_join(canvas->arena, canvas->lang, names, n),
                                                  offer_shown(canvas->app, help, NAMED) ? "…" : ""),
                        .end = ROW_CHEVRON};
}

static void body_kinds(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct matching *matching = matching_of(canvas->app);
    struct row *rows =
        arena_array(canvas->arena, catalogue_len(catalogue, CONTENT_HELP), sizeof *rows);
    size_t n = 0;
    column_title(column, page_name(canvas), T(canvas, MSG_OFFERS_LINE));
    column_content(column);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_HELP); i++) {
        if (str_equal(catalogue_helps(catalogue)[i].station, matching->station)) {
            rows[n++] = help_row(canvas, &catalogue_helps(catalogue)[i]);
        }
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
    rows = arena_array(canvas->arena, matching->forms_len, sizeof *rows);
    n = 0;
    for (size_t i = 0; i < matching->forms_len; i++) {
        n += request_row(canvas, matching->forms[i].request, &rows[n]);
    }
    if (n > 0) {
        column_titled_rows(column, T(canvas, MSG_OFFERS_GIVE), rows, n);
    }
}

static void view_list(struct canvas *canvas, const char *id, column_body *body)
{
    struct box rest = chrome_begin(canvas);
    if (!matching_of(canvas->app)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, id, page_name(canvas), body);
}

static void view_kinds(const struct app *app, struct canvas *canvas)
{
    (void)app;
    view_list(canvas, "list.offers", body_kinds);
}

static bool stands_for_offers(const struct app *app, const char *page)
{
    return matching_of(app) && str_equal(matching_of(app)->page, page);
}

const struct screen screen_offers = {
    .name = "offers", .stands_for = stands_for_offers, .load = load, .view = view_kinds};

/* ---- one kind ---- */

static const struct help *help_of(const struct app *app)
{
    return catalogue_find_help(app->setup.catalogue, app_location(app)->ref);
}

static void body_help(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct help *help = help_of(canvas->app);
    struct row *rows = arena_array(canvas->arena, canvas->app->model.offers_len, sizeof *rows);
    size_t n = 0;
    for (const struct offer *offer; (offer = offer_shown(canvas->app, help, n)); n++) {
        const struct partner *partner = catalogue_find_partner(catalogue, offer->partner);
        rows[n] = (struct row){
            .icon = partner ? partner->icon : "user",
            .title = canvas_text(canvas, offer->what),
            .line = offer_from_words(catalogue, offer, canvas->lang, canvas->arena),
            .line2 = arena_printf(
                canvas->arena, "%s · %s",
                offer_times_words(offer->times, canvas->lang, canvas->arena),
                offer_grids_words(catalogue, offer->grids, canvas->lang, canvas->arena))};
    }
    column_title(column, canvas_text(canvas, help->name),
                 n > 0 ? T(canvas, MSG_OFFERS_ASK_LINE) : NULL);
    column_content(column);
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_OFFERS_NONE),
                                               T(canvas, MSG_OFFERS_NONE_LINE)});
    }
    struct row give;
    if (help->offered_len > 0 && request_row(canvas, help->offered[0].request, &give) > 0) {
        column_titled_rows(column, T(canvas, MSG_OFFERS_GIVE), &give, 1);
    }
}

static void view_help(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct help *help = help_of(app);
    if (!help) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button ask = {
        .tap = {.id = "offers.ask", .action = {ACT_GO, SCREEN_REQUEST, help->request}},
        .label = T(canvas, MSG_OFFERS_ASK),
        .icon = "hand",
        .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &ask, 1);
    chrome_column(canvas, rest, "list.offers_of", canvas_text(canvas, help->name), body_help);
}

const struct screen screen_offers_of = {.name = "offers_of", .load = load, .view = view_help};

/* ---- jobs ---- */

static void body_jobs(const struct canvas *canvas, struct column *column)
{
    struct row *rows = arena_array(canvas->arena, canvas->app->model.offers_len, sizeof *rows);
    size_t n = 0;
    for (const struct offer *job; (job = offer_shown(canvas->app, NULL, n)); n++) {
        rows[n] = (struct row){.tap = {.id = arena_printf(canvas->arena, "job.%zu", n + 1),
                                       .action = {ACT_GO, SCREEN_JOB, job->id}},
                               .icon = "briefcase",
                               .title = canvas_text(canvas, job->what),
                               .line = job->employer,
                               .line2 = job->pay,
                               .end = ROW_CHEVRON};
    }
    column_title(column, page_name(canvas), T(canvas, MSG_JOBS_LINE));
    column_content(column);
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_JOBS_NONE),
                                               T(canvas, MSG_JOBS_NONE_LINE)});
    }
    struct row ask;
    if (request_row(canvas, matching_of(canvas->app)->jobs.request, &ask) > 0) {
        column_rows(column, &ask, 1);
    }
}

static void view_jobs(const struct app *app, struct canvas *canvas)
{
    (void)app;
    view_list(canvas, "list.jobs", body_jobs);
}

static bool stands_for_jobs(const struct app *app, const char *page)
{
    return matching_of(app) && page[0] != '\0' && str_equal(matching_of(app)->jobs.page, page);
}

const struct screen screen_jobs = {
    .name = "jobs", .stands_for = stands_for_jobs, .load = load, .view = view_jobs};

/* ---- one job ---- */

static const struct offer *job_of(const struct app *app)
{
    const struct offer *job = offer_shown(app, NULL, 0);
    for (size_t i = 1; job && !str_equal(job->id, app_location(app)->ref); i++) {
        job = offer_shown(app, NULL, i);
    }
    return job;
}

enum { JOB_FACTS = 6 };
static void job_facts(const struct canvas *canvas, const struct offer *job,
                      struct fact out[JOB_FACTS])
{
    const struct {
        const char *icon;
        enum msg label;
        const char *value;
    } all[JOB_FACTS] = {
        {"shop", MSG_MATCHING_EMPLOYER, job->employer},
        {"ticket", MSG_MATCHING_PAY, job->pay},
        {"clock", MSG_MATCHING_TIME, offer_when_words(job, canvas->lang, canvas->arena)},
        {"pin", MSG_MATCHING_PLACE, job->place},
        {"phone", MSG_JOBS_HOW,
         desk_phone_say(canvas, desk_phone(canvas->app), T(canvas, MSG_JOBS_HOW_LINE))},
        {"calendar", MSG_JOBS_CHECKED,
         text_date_year(canvas->arena, canvas->lang, job->checked_at)},
    };
    for (size_t i = 0; i < JOB_FACTS; i++) {
        out[i] = (struct fact){
            .icon = all[i].icon, .label = T(canvas, all[i].label), .value = all[i].value};
    }
}

static void body_job(const struct canvas *canvas, struct column *column)
{
    const struct offer *job = job_of(canvas->app);
    struct fact facts[JOB_FACTS];
    job_facts(canvas, job, facts);
    column_title(column, canvas_text(canvas, job->what), NULL);
    column_content(column);
    column_facts(column, FACTS_BESIDE, facts, JOB_FACTS);
    column_banner(column,
                  &(struct banner){TONE_YELLOW, "shield", T(canvas, MSG_JOBS_WARNING), NULL});
}

static void view_job(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (!job_of(app)) {
        chrome_gone(canvas, rest);
        return;
    }
    struct button print = print_page_button(canvas, "job.print", MSG_PLAN_PRINT);
    chrome_bottom(canvas, &rest, &print, app->printer != PRINTER_NONE);
    chrome_column(canvas, rest, "list.job", canvas_text(canvas, job_of(app)->what), body_job);
}

static bool act_job(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
    } else if (action->kind == ACT_BACK || action->kind == ACT_HOME) {
        app_drop_page_slip(app, effects);
    }
    return action->kind == ACT_REPRINT;
}

static bool prints_job(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    const struct offer *job = job_of(app);
    struct fact facts[JOB_FACTS];
    if (!job || !station) {
        return false;
    }
    *out = (struct slip_data){.station = slip_place_words(arena, canvas.lang, station->name),
                              .title = arena_strdup(arena, canvas_text(&canvas, job->what)),
                              .printed_at = slip_printed_at(&canvas),
                              .destroy = T(&canvas, MSG_JOBS_WARNING)};
    job_facts(&canvas, job, facts);
    for (size_t i = 0; i < JOB_FACTS; i++) {
        out->asked[i] = (struct slip_field){facts[i].label, arena_strdup(arena, facts[i].value)};
    }
    return true;
}

const struct screen screen_job = {
    .name = "job", .prints = prints_job, .load = load, .view = view_job, .act = act_job};
