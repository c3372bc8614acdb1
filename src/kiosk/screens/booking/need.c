/* One need, several ways: “来驿站，还是上门？”, each with when it can be had. */
#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/promise.h"
#include "kiosk/screens/booking/sessions.h"

enum { DATES = 2, LOOKED_AT = 4 };

void need_load(struct app *app, const struct service *need)
{
    struct agenda_source source = app_agenda_source(app);
    struct agenda *all = &app->model.agenda;
    for (size_t i = 0; i < need->ways_len; i++) {
        for (size_t k = 0; k < need->ways[i].series_len; k++) {
            struct agenda next =
                agenda_next(&source, need->ways[i].series[k], LOOKED_AT, &app->model.arena);
            *all = agenda_join(*all, next, &app->model.arena);
        }
    }
}

static bool is_of(const struct service_way *way, const struct session_info *info)
{
    for (size_t i = 0; i < way->series_len; i++) {
        if (str_equal(way->series[i], info->series->id)) {
            return info->mark != SESSION_WITHDRAWN && info->mark != SESSION_CLOSED;
        }
    }
    return false;
}

static size_t date_rows(const struct canvas *canvas, const struct service_way *way,
                        struct row *rows)
{
    const struct agenda *all = &canvas->app->model.agenda;
    size_t n = 0;
    for (size_t i = 0; i < all->n && n < DATES; i++) {
        const struct session_info *info = &all->items[i];
        if (is_of(way, info)) {
            rows[n++] =
                (struct row){.tap = {.id = arena_printf(canvas->arena, "session.%s", info->id),
                                     .action = {ACT_GO, SCREEN_SESSION, info->id}},
                             .title = text_moment(canvas->arena, canvas->lang, info->starts_at,
                                                  canvas->app->setup.now),
                             .line = session_words(canvas, info),
                             .end = ROW_CHEVRON};
        }
    }
    return n;
}

/* It gives the ordinary promise without a date, which would read as the last day to apply. */
static size_t service_row(const struct canvas *canvas, const struct service_way *way,
                          struct row *row)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct service *service = catalogue_find_service(catalogue, way->service);
    if (service == NULL || !services_is_offered(catalogue, service, app->setup.station)) {
        return 0;
    }
    const struct request_kind *kind = services_find_form(catalogue, service, app->setup.station);
    const struct urgency *usual = kind != NULL ? &kind->urgencies[kind->urgencies_len - 1] : NULL;
    const char *title = promise_say(app, usual, canvas->lang, canvas->arena);
    if (title[0] == '\0' || promise_words_ask_to_ring(usual)) {
        title = canvas_text(canvas, services_read_line(catalogue, service, app->setup.station));
    }
    *row = (struct row){.tap = {.id = arena_printf(canvas->arena, "item.%s", service->id),
                                .action = {ACT_GO, SCREEN_SERVICE, service->id}},
                        .title = title,
                        .line = canvas_text(canvas, service->facts.whom),
                        .end = ROW_CHEVRON};
    return 1;
}

void need_put(const struct canvas *canvas, struct column *column, const struct service *need)
{
    for (size_t i = 0; i < need->ways_len; i++) {
        const struct service_way *way = &need->ways[i];
        struct row rows[DATES];
        size_t n =
            way->series_len > 0 ? date_rows(canvas, way, rows) : service_row(canvas, way, rows);
        column_section(column, canvas_text(canvas, way->name), NULL);
        if (n > 0) {
            column_rows(column, rows, n);
        } else {
            column_banner(column,
                          &(struct banner){TONE_BLUE, "info", T(canvas, MSG_NEED_NO_DATES), NULL});
        }
    }
}
