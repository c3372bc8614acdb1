#include "kiosk/layout/written.h"

#include "core/content/catalogue/presence_words.h"
#include "core/i18n/msg/hall.h"
#include "kiosk/layout/promise_text.h"

static const struct station *station_of(const struct app *app)
{
    return app->setup.catalogue ? catalogue_find_station(app->setup.catalogue, app->setup.station)
                                : NULL;
}

enum desk_state written_find_desk(const struct app *app)
{
    const struct station *station = station_of(app);
    if (!station || app->setup.has_lost_time) {
        return DESK_UNKNOWN;
    }
    return presence_find(app->setup.catalogue, station, app->setup.now).is_there ? DESK_STAFFED
                                                                                 : DESK_EMPTY;
}

bool written_can_call(const struct app *app)
{
    return call_is_offered(app) && written_find_desk(app) == DESK_STAFFED;
}

bool written_is_surely_empty(const struct app *app)
{
    return written_find_desk(app) == DESK_EMPTY &&
           presence_find(app->setup.catalogue, station_of(app), app->setup.now).is_exact;
}

struct banner written_tell_desk(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct station *station = station_of(app);
    instant now = app->setup.now;
    if (written_find_desk(app) == DESK_UNKNOWN) {
        return (struct banner){TONE_BLUE, "clock",
                               station ? canvas_text(canvas, station->hours) : NULL, NULL};
    }
    struct presence_words words =
        presence_say_now(app->setup.catalogue, station, now, canvas->lang, canvas->arena);
    return (struct banner){words.is_there ? TONE_GREY : TONE_YELLOW,
                           words.is_there ? "user" : "clock", words.title, words.line};
}

void written_put_desk(const struct canvas *canvas, struct column *column)
{
    struct banner banner = written_tell_desk(canvas);
    if (banner.title) {
        column_banner(column, &banner);
    }
}

void written_put_closure(const struct canvas *canvas, struct column *column, instant until)
{
    const struct app *app = canvas->app;
    if (written_find_desk(app) == DESK_UNKNOWN) {
        return;
    }
    const struct notice **all =
        station_list_closures(station_of(app), app->setup.now, until, canvas->arena);
    for (size_t i = 0; i <= CLOSURE_NOTICE_DAYS && all[i] != NULL; i++) {
        const struct notice *notice = all[i];
        const char *line =
            presence_say_closure(app->setup.catalogue, notice, canvas->lang, canvas->arena);
        column_banner(column, &(struct banner){TONE_YELLOW, "calendar",
                                               closure_say_title(notice, app->setup.now,
                                                                 canvas->lang, canvas->arena),
                                               line[0] != '\0' ? line : NULL});
    }
}

void written_put_number(const struct canvas *canvas, struct column *column)
{
    const struct station *station = station_of(canvas->app);
    if (station && station->text_phone[0] != '\0') {
        column_banner(column,
                      &(struct banner){TONE_GREY, "sms",
                                       TF(canvas, MSG_CALL_TEXT_PHONE, station->text_phone), NULL});
    }
}

void written_put_message(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind =
        catalogue_find_message(app->setup.catalogue, app->setup.station);
    if (!kind || app->link.is_refused || app->pause.is_on || clerk_is_in(&app->visit.staff.clerk)) {
        return;
    }
    /* What is confidential is not kept for later (kiosk/app/visit.h). */
    bool drops = draft_is_confidential(&app->visit.draft, app->setup.catalogue);
    column_rows(
        column,
        &(struct row){.tap = {.id = "desk.write", .action = {ACT_GO, SCREEN_FORM, kind->id}},
                      .icon = kind->icon,
                      .title = canvas_text(canvas, kind->shown),
                      .line =
                          drops ? T(canvas, MSG_CALL_WRITE_DROPS)
                                : promise_text_line(canvas, kind, canvas_text(canvas, kind->line)),
                      .end = ROW_CHEVRON},
        1);
}
