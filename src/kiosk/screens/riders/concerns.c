/* What became of the last concerns, and how often the limits were kept (features/riders/concern.h).
 */
#include "core/domain/request.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/passed_words.h"
#include "kiosk/screens/riders/riders.h"

static const struct request_kind *find_public(const struct app *app, const char *request)
{
    const struct request_kind *kind = catalogue_find_request(app->setup.catalogue, request);
    return kind && kind->answer_hours > 0 ? kind : NULL;
}

void concerns_put_row(const struct canvas *canvas, struct column *column, const char *request)
{
    struct row row = {.tap = {.id = "item.concerns", .action = {ACT_GO, SCREEN_CONCERNS, request}},
                      .icon = "chart",
                      .title = T(canvas, MSG_CONCERN_TITLE),
                      .line = T(canvas, MSG_CONCERN_IS_PUBLIC),
                      .end = ROW_CHEVRON};
    if (find_public(canvas->app, request)) {
        column_rows(column, &row, 1);
    }
}

static void load(struct app *app)
{
    if (app->setup.store) {
        concern_read(app->setup.store, app->setup.station, app_location(app)->ref, app->setup.now,
                     &app->model.arena, &app->model.boards.concerns);
    }
}

static const char *count_words(const struct canvas *canvas, const struct concern_count *count)
{
    return TF(canvas, MSG_CONCERN_COUNT, TN(canvas, count->kept), TN(canvas, count->missed));
}

static bool is_settled(const struct concern *concern)
{
    return concern->status.state != REQUEST_WITHDRAWN && !request_is_open(concern->status.state);
}

static void put_last(const struct canvas *canvas, struct column *column,
                     const struct request_kind *kind)
{
    const struct concerns *concerns = &canvas->app->model.boards.concerns;
    const struct field *topic = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    struct moment moments[CONCERNS_TOLD];
    for (size_t i = 0; i < concerns->last_n; i++) {
        const struct concern *one = &concerns->last[i];
        const struct option *what = topic ? field_find_option(topic, one->what) : NULL;
        struct text former =
            one->what[0] != '\0' ? (struct text){one->what, one->what} : kind->name;
        moments[i] = (struct moment){
            .when = text_date(canvas->arena, canvas->lang, one->filed_at),
            .title = arena_printf(canvas->arena, "%s · %s",
                                  canvas_text(canvas, what ? what->name : former),
                                  request_say(canvas->lang, &one->status, TOLD_LIST)),
            .line = text_said(canvas->lang, one->words),
            .state = is_settled(one) ? MOMENT_DONE : MOMENT_OPEN};
    }
    column_history(column, T(canvas, MSG_CONCERN_LAST), moments, concerns->last_n);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind = find_public(app, app_location(app)->ref);
    const struct concerns *concerns = &app->model.boards.concerns;
    const struct fact facts[] = {
        {.icon = "talk",
         .label = TF(canvas, MSG_CONCERN_ANSWERED, TN(canvas, kind->answer_hours)),
         .value = count_words(canvas, &concerns->answered)},
        {.icon = "check",
         .label = T(canvas, MSG_CONCERN_SETTLED),
         .value = count_words(canvas, &concerns->settled)},
    };
    column_title(column, T(canvas, MSG_CONCERN_TITLE),
                 concerns->n > 0 ? TF(canvas, MSG_CONCERN_OF, canvas_text(canvas, kind->name),
                                      TN(canvas, concerns->n))
                                 : NULL);
    column_content(column);
    if (app->link.state == LINK_OFFLINE) { /* limits that have passed since may have been kept */
        column_banner(
            column, &(struct banner){TONE_YELLOW, "wifioff", T(canvas, MSG_CONCERN_OFFLINE), NULL});
    } else if (concerns->n > 0) {
        column_facts(column, FACTS_STACKED, facts, sizeof facts / sizeof facts[0]);
    } else {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_CONCERN_NONE), NULL});
    }
    if (concerns->n > 0) {
        put_last(canvas, column, kind);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (!find_public(app, app_location(app)->ref)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.concerns", T(canvas, MSG_CONCERN_TITLE), body);
}

const struct screen screen_concerns = {.name = "concerns", .load = load, .view = view};
