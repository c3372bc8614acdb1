#include "kiosk/screens/booking/session_dates.h"

#include "base/str.h"
#include "core/i18n/msg/event_list.h"
#include "kiosk/layout/described.h"
#include "service/describe/session.h"

static const struct session_info *find_other(const struct app *app)
{
    const struct agenda *dates = &app->model.agenda;
    for (const struct session_info *info = dates->items; info < dates->items + dates->n; info++) {
        if (session_is_bookable(info) && !str_equal(info->id, app->model.session.id)) {
            return info;
        }
    }
    return nullptr;
}

/* Returns whether the page may link to the event's list of dates. A visitor who came from that list
 * needs no link, and goes back instead. */
static bool may_lead_to_dates(const struct app *app)
{
    return !app->model.session.series->is_room && !app_is_on_trail(app, SCREEN_SERIES);
}

bool session_dates_has_choice(const struct app *app)
{
    return app->style.type_scale == SCALE_NORMAL && find_other(app) != nullptr;
}

static struct choice make_choice(const struct canvas *canvas, const struct session_info *info)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    const char *clock =
        arena_printf(canvas->arena, "%s %s", text_weekday(canvas->lang, info->starts_at),
                     text_clock(canvas->arena, info->starts_at));
    bool is_near = info->day - day_of_instant(app->setup.now) < 2;
    /* A date without a free place says so before it is chosen. */
    const char *parts[] = {clock, describe_places_briefly(&by, info).label};
    return (struct choice){
        .tap = {.id = arena_printf(canvas->arena, "which.%s", info->id),
                .action = {ACT_DAY, 0, info->id},
                .state = str_equal(info->id, app->model.session.id) ? TAP_CHOSEN : TAP_NORMAL},
        .label = is_near
                     ? text_day_near(canvas->arena, canvas->lang, info->starts_at, app->setup.now)
                     : text_date(canvas->arena, canvas->lang, info->starts_at),
        .line =
            text_join(canvas->arena, canvas->lang, parts, info->mark == SESSION_WAITING ? 2 : 1)};
}

static struct button make_button(const struct canvas *canvas)
{
    return (struct button){
        .tap = {.id = "which.other",
                .action = {ACT_GO, SCREEN_SERIES, canvas->app->model.session.series->id}},
        .label = T(canvas, MSG_EVENT_LIST_OTHER_DATES),
        .size = BUTTON_INLINE};
}

static int put_question(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct session_info *own = &app->model.session, *other = find_other(app);
    bool is_first = own->starts_at < other->starts_at;
    const struct choice choices[] = {make_choice(canvas, is_first ? own : other),
                                     make_choice(canvas, is_first ? other : own)};
    int top = box.y;
    box.h = 0;
    box.y += page_section(ui, box, T(canvas, MSG_EVENT_LIST_WHICH), nullptr);
    box.y += style_px(ui->style, 8);
    const struct button more = make_button(canvas);
    struct box beside = {};
    if (app->model.agenda.n > 2 && may_lead_to_dates(app)) {
        beside = box_cut_right(&box, widget_button_width(ui, &more));
        box_cut_right(&box, ui->style->gap_px);
    }
    beside.h = input_choices(ui, box, choices, 2, 2);
    if (beside.w > 0) {
        widget_button(ui, beside, &more);
    }
    return box.y + beside.h - top;
}

void session_dates_put_choice(const struct canvas *canvas, struct column *column)
{
    if (session_dates_has_choice(canvas->app)) {
        column_space(column);
        column_put(column, put_question, canvas);
    }
}

static bool has_more_dates(const struct app *app)
{
    return app->model.agenda.n > 1 && may_lead_to_dates(app);
}

bool session_dates_make_row(const struct canvas *canvas, struct row *out)
{
    const struct button button = make_button(canvas);
    *out =
        (struct row){.tap = button.tap, .icon = "list", .title = button.label, .end = ROW_CHEVRON};
    return has_more_dates(canvas->app);
}

void session_dates_put_row(const struct canvas *canvas, struct column *column)
{
    if (!has_more_dates(canvas->app)) {
        return;
    }
    const struct button button = make_button(canvas);
    column_space(column);
    column_put(column, widget_button, &button);
}

bool session_dates_act(struct app *app, const struct action *action)
{
    if (action->kind != ACT_DAY || action->ref == nullptr) {
        return false;
    }
    struct location *location = app_location_mutable(app);
    int32_t seats = app->visit.draft.seats;
    str_copy(location->ref, sizeof location->ref, action->ref);
    location->arg = location->page = 0;
    app_load(app);
    /* Keep the chosen number of places if the new date allows a party of that size. */
    if (app->model.has_session && seats <= app->model.session.party_most) {
        app->visit.draft.seats = seats;
    }
    return true;
}
