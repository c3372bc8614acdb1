#include "kiosk/layout/menu.h"
#include "kiosk/screens/booking/days.h"

#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/station_periods.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/timetable.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/riders/riders.h"

/* Activities by day and by kind, and the dates of one series. */

enum { KIND_DAYS = 45, WEEKS_AHEAD = 12, SERIES_DATES = 12 };

/* place.arg as in days.h; place.filter: a category, then by kind instead of by day. */
static bool is_by_kind(const struct location *location)
{
    return location->filter[0] != '\0';
}

static const char *category_shown(const struct location *location)
{
    return str_equal(location->filter, "*") ? "" : location->filter;
}

/* The first day with something that can still be booked or joined; -1: there is none. */
static int first_useful_day(const struct app *app)
{
    day_number today = day_of_instant(app->setup.now);
    int first = -1;
    for (size_t i = 0; i < app->model.agenda.n; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        int day = (int)(info->day - today);
        bool is_useful = session_is_bookable(info) || info->mark == SESSION_FREE_ENTRY;
        if (is_useful && day >= 0 && day < DAYS_SHOWN && (first < 0 || day < first)) {
            first = day;
        }
    }
    return first;
}

static void load(struct app *app)
{
    struct location *location = app_location_mutable(app);
    if (location->ref[0] != '\0') {
        /* The menu may lead straight to a kind. */
        str_copy(location->filter, sizeof location->filter, location->ref);
        location->ref[0] = '\0';
    }
    struct agenda_source source = app_agenda_source(app);
    struct agenda_range range = {
        .of = AGENDA_ACTIVITIES,
        .from = is_by_kind(location) ? day_of_instant(app->setup.now) : days_first(app),
        .days = is_by_kind(location) ? KIND_DAYS : DAYS_SHOWN,
        .category = is_by_kind(location) ? category_shown(location) : "",
    };
    app->model.agenda = agenda_load(&source, &range, &app->model.arena);
    if (!is_by_kind(location) && location->arg == 0) {
        location->arg = first_useful_day(app) + 1;
    }
}

/* What leads a row: the clock under a day's heading, else the day. */
enum row_lead { LEAD_CLOCK, LEAD_DAY, LEAD_DAY_ONLY };

static const char *row_line(const struct canvas *canvas, const struct session_info *info,
                            enum row_lead lead)
{
    const char *where = canvas_text(canvas, info->where);
    if (lead == LEAD_CLOCK) {
        return where;
    }
    /* The line says what the row's lead does not. A lowered screen has no room for the place. */
    const char *day = text_weekday(canvas->lang, info->starts_at);
    if (str_equal(days_lead(canvas, info->starts_at), day)) {
        day = text_date(canvas->arena, canvas->lang, info->starts_at);
    }
    const char *parts[] = {
        arena_printf(canvas->arena, "%s %s", day, text_clock(canvas->arena, info->starts_at)),
        where};
    return text_join(canvas->arena, canvas->lang, parts,
                     where[0] != '\0' && !chrome_is_low(canvas) ? 2 : 1);
}

/* For whom it is above all, in their colour; none when it is for everybody. */
static struct tag whom_tag(const struct canvas *canvas, const struct series *series)
{
    static const struct {
        enum visitor visitor;
        enum msg words;
    } of[] = {{VISITOR_ELDER, MSG_ACTIVITIES_FOR_ELDER},
              {VISITOR_FAMILY, MSG_ACTIVITIES_FOR_FAMILY},
              {VISITOR_RIDER, MSG_ACTIVITIES_FOR_RIDER}};
    uint32_t visitors = series->visitors & ~(1u << VISITOR_RESIDENT);
    for (size_t i = 0; i < sizeof of / sizeof of[0]; i++) {
        if (visitors != 1u << of[i].visitor) {
            continue;
        }
        struct accent *accent = arena_alloc(canvas->arena, sizeof *accent);
        *accent = style_accent(&canvas->app->style, visitor_audience(of[i].visitor));
        return (struct tag){.label = T(canvas, of[i].words), .accent = accent};
    }
    return (struct tag){0};
}

static struct row session_row(const struct canvas *canvas, const struct session_info *info,
                              enum row_lead lead, struct button *button)
{
    bool can_book = info->mark == SESSION_OPEN;
    bool can_wait = info->mark == SESSION_WAITING;
    bool can_note = info->mark == SESSION_NOTED;
    *button = (struct button){
        .tap = {.id = arena_printf(canvas->arena, "session.%s", info->id),
                .action = {ACT_GO, SCREEN_SESSION, info->id},
                .about = lead == LEAD_DAY_ONLY
                             ? NULL
                             : arena_printf(canvas->arena, "%s, %s",
                                            text_moment(canvas->arena, canvas->lang,
                                                        info->starts_at, canvas->app->setup.now),
                                            session_words(canvas, info))},
        .label = T(canvas, can_book   ? MSG_SESSION_BOOK
                           : can_wait ? MSG_SESSION_WAIT
                           : can_note ? MSG_SESSION_NOTE
                                      : MSG_SESSION_LOOK),
        .kind = can_book ? BUTTON_FILLED : BUTTON_OUTLINE,
        .size = BUTTON_INLINE,
    };
    struct row row = {
        .tap.trait = TRAIT_LEADS,
        .lead = lead == LEAD_CLOCK ? text_clock(canvas->arena, info->starts_at)
                                   : days_lead(canvas, info->starts_at),
        .title = canvas_text(canvas, info->series->name),
        .line = row_line(canvas, info, lead),
        .line2 = session_words(canvas, info),
        .whom = whom_tag(canvas, info->series),
        .button = button,
    };
    if (lead == LEAD_DAY_ONLY) {
        /* The page is about one series: its name stands above, the date is what differs. */
        row.lead = text_weekday(canvas->lang, info->starts_at);
        row.title = arena_printf(canvas->arena, "%s %s",
                                 text_date(canvas->arena, canvas->lang, info->starts_at),
                                 text_span(canvas->arena, info->starts_at, info->ends_at));
        row.line = row.line2;
        row.line2 = NULL;
        row.whom = (struct tag){0};
    }
    return row;
}

struct listing {
    struct row *rows;
    struct button *buttons;
    size_t n;
};

static struct listing listing_make(const struct canvas *canvas)
{
    return (struct listing){
        .rows = arena_array(canvas->arena, canvas->app->model.agenda.n + 1, sizeof(struct row)),
        .buttons =
            arena_array(canvas->arena, canvas->app->model.agenda.n + 1, sizeof(struct button)),
    };
}

/* Names the row's day. In a wide row the place and the seats share a line, so that more rows fit.
 */
static void date_row(const struct column *column, int days_ahead, struct row *row)
{
    enum { DAY_WORD_PX = 80 };
    const struct canvas *canvas = column->canvas;
    int word_px = style_type_px(&canvas->app->style, TYPE_TAG, DAY_WORD_PX);
    const char *day = days_ahead < 2
                          ? days_word(canvas, days_ahead, word_px)
                          : days_lead(canvas, canvas->app->setup.now + (instant)days_ahead * DAY_S);
    row->lead = arena_printf(canvas->arena, "%s %s", day, row->lead);
    if (column->box.w > column->whole.w / 2 && row->line[0] != '\0') {
        row->line2 =
            text_join(canvas->arena, canvas->lang, (const char *[]){row->line, row->line2}, 2);
        row->line = NULL;
    }
}

static void listing_add(const struct canvas *canvas, struct listing *listing,
                        const struct session_info *info, enum row_lead lead)
{
    listing->rows[listing->n] = session_row(canvas, info, lead, &listing->buttons[listing->n]);
    listing->n++;
}

/* ---- by day ---- */

/* What is over is of no use to anybody. */
static bool is_on(const struct session_info *info, day_number day)
{
    return info->mark != SESSION_OVER && info->day == day;
}

static int count_on(const struct app *app, day_number day)
{
    int n = 0;
    for (size_t i = 0; i < app->model.agenda.n; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        n += is_on(info, day) && info->mark != SESSION_WITHDRAWN;
    }
    return n;
}

static void count_days(const struct app *app, int counts[DAYS_SHOWN])
{
    for (int d = 0; d < DAYS_SHOWN; d++) {
        counts[d] = count_on(app, days_first(app) + d);
    }
}

struct part_of_day {
    int from_hour, until_hour;
    enum msg dated, alone; /* how its heading says it */
};

/* The first heading of a day says its date, too. Returns how many rows there are. */
static size_t put_part_of_day(const struct canvas *canvas, struct column *column, day_number day,
                              const struct part_of_day *part, bool is_first)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    struct listing listing = listing_make(canvas);
    for (size_t i = 0; i < agenda->n; i++) {
        const struct session_info *info = &agenda->items[i];
        bool began_before = day_of_instant(info->starts_at) < day;
        int hour = began_before ? 0 : second_of_instant(info->starts_at) / HOUR_S;
        if (is_on(info, day) && hour >= part->from_hour && hour < part->until_hour) {
            listing_add(canvas, &listing, info, LEAD_CLOCK);
        }
    }
    if (listing.n == 0) {
        return 0;
    }
    const char *date = text_date(canvas->arena, canvas->lang, instant_of_day(day, 0));
    const char *heading =
        is_first ? TF(canvas, MSG_DAY_HALF, date, T(canvas, part->dated)) : T(canvas, part->alone);
    column_titled_rows(column, heading, listing.rows, listing.n);
    return listing.n;
}

/* Why something on this day falls out, and whether the door is locked. */
static void put_notices(const struct canvas *canvas, struct column *column, day_number day)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    const struct app_setup *setup = &canvas->app->setup;
    const struct station *station = catalogue_find_station(setup->catalogue, setup->station);
    instant from = instant_of_day(day, 0) > setup->now ? instant_of_day(day, 0) : setup->now;
    const struct notice *closed =
        station != NULL ? station_find_closure(station, from, instant_of_day(day + 1, 0)) : NULL;
    const struct notice *last = NULL;
    closed = closed != NULL && closed->closure->is_shut ? closed : NULL;
    if (closed != NULL) {
        struct banner banner = notice_banner(canvas, closed);
        column_banner(column, &banner);
    }
    for (size_t i = 0; i < agenda->n; i++) {
        const struct session_info *info = &agenda->items[i];
        const struct notice *notice =
            is_on(info, day) ? catalogue_find_session_notice(canvas->app->setup.catalogue, info->id)
                             : NULL;
        if (!notice || notice == last || notice == closed) {
            continue;
        }
        struct banner banner = notice_banner(canvas, notice);
        column_banner(column, &banner);
        last = notice;
    }
}

/* Who looks on the day on which it is as a rule reads where it went. */
static void put_moved_away(const struct canvas *canvas, struct column *column, day_number day)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        const struct session_change *change = &catalogue->changes[i];
        struct session_plan plan;
        if (!catalogue_find_session(catalogue, change->session, &plan) || plan.is_withdrawn ||
            !catalogue_is_for(plan.series->station, canvas->app->setup.station) ||
            day_of_instant(plan.was_at) != day || day_of_instant(plan.starts_at) == day) {
            continue;
        }
        const char *name = canvas_text(canvas, plan.series->name);
        const char *to =
            text_moment(canvas->arena, canvas->lang, plan.starts_at, canvas->app->setup.now);
        column_banner(column, &(struct banner){TONE_YELLOW, "alert",
                                               TF(canvas, MSG_ACTIVITIES_MOVED, name, to),
                                               canvas_text(canvas, change->why)});
    }
}

static void put_none(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    enum msg none = on_offer_has_events(app->setup.catalogue, app->setup.station, app->setup.now)
                        ? MSG_ACTIVITIES_NONE
                        : MSG_ACTIVITIES_NONE_AT_ALL;
    column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, none), NULL});
}

/* The chosen day, and the rest of the week. */
static void put_days_from(const struct canvas *canvas, struct column *column, day_number chosen)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    day_number today = day_of_instant(canvas->app->setup.now);
    struct listing listing = listing_make(canvas);
    bool is_empty = false;
    for (day_number day = chosen; day < days_first(canvas->app) + DAYS_SHOWN; day++) {
        for (size_t i = 0; i < agenda->n; i++) {
            if (is_on(&agenda->items[i], day)) {
                listing_add(canvas, &listing, &agenda->items[i], LEAD_CLOCK);
                date_row(column, (int)(day - today), &listing.rows[listing.n - 1]);
            }
        }
        if (listing.n == 0 && day == chosen) {
            put_none(canvas, column);
            is_empty = true;
        }
    }
    if (is_empty && listing.n > 0) {
        column_section(column, T(canvas, MSG_ACTIVITIES_NEXT_DAYS), NULL);
    }
    column_rows(column, listing.rows, listing.n);
}

static void put_by_day(const struct canvas *canvas, struct column *column)
{
    int counts[DAYS_SHOWN];
    count_days(canvas->app, counts);
    day_number day = days_first(canvas->app) + days_shown(canvas->app, counts);
    days_put(canvas, column, counts, MSG_ACTIVITIES_COUNT);
    column_content(column);
    put_notices(canvas, column, day);
    put_moved_away(canvas, column, day);
    static const struct part_of_day parts[] = {
        {0, 12, MSG_DAY_MORNING, MSG_ACTIVITIES_MORNING},
        {12, 18, MSG_DAY_AFTERNOON, MSG_ACTIVITIES_AFTERNOON},
        {18, 24, MSG_DAY_EVENING, MSG_ACTIVITIES_EVENING},
    };
    if (canvas->app->style.orientation == LANDSCAPE) {
        put_days_from(canvas, column, day);
        return;
    }
    size_t n = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        n += put_part_of_day(canvas, column, day, &parts[i], n == 0);
    }
    if (n == 0) {
        put_none(canvas, column);
    }
}

/* ---- by kind ---- */

/* Whether the station has activities of this kind at all. */
static bool has_any(const struct app *app, const char *category)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    for (size_t i = 0; i < catalogue->series_len; i++) {
        if (groups_is_in(groups_find(catalogue, CONTENT_SERIES, catalogue->series[i].id),
                         category) &&
            catalogue_is_for(catalogue->series[i].station, app->setup.station) &&
            !ended_is_object(catalogue, CONTENT_SERIES, catalogue->series[i].id, app->setup.now)) {
            return true;
        }
    }
    return false;
}

static void put_kinds(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const char *shown = app_location(canvas->app)->filter;
    struct chip *chips = arena_array(canvas->arena, catalogue->categories_len + 1, sizeof *chips);
    size_t n = 0;
    chips[n++] = (struct chip){
        .tap = {.id = "kind.all",
                .action = {ACT_FILTER, 0, "*"},
                .state = str_equal(shown, "*") ? TAP_CHOSEN : TAP_NORMAL},
        .label = T(canvas, MSG_CATALOGUE_ALL),
    };
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        const struct category *category = &catalogue->categories[i];
        if (category->of != CATEGORY_OF_ACTIVITIES || !has_any(canvas->app, category->id)) {
            continue;
        }
        chips[n++] = (struct chip){
            .tap = {.id = arena_printf(canvas->arena, "kind.%s", category->id),
                    .action = {ACT_FILTER, 0, category->id},
                    .state = str_equal(shown, category->id) ? TAP_CHOSEN : TAP_NORMAL},
            .label = canvas_text(canvas, category->name),
        };
    }
    column_chips(column, chips, n);
}

/* One row a series: its next date that is not over. */
static void put_by_kind(const struct canvas *canvas, struct column *column)
{
    const struct agenda *agenda = &canvas->app->model.agenda;
    put_kinds(canvas, column);
    column_content(column);
    struct listing listing = listing_make(canvas);
    for (size_t i = 0; i < agenda->n; i++) {
        const struct session_info *info = &agenda->items[i];
        bool is_first = info->mark != SESSION_OVER;
        for (size_t j = 0; j < i && is_first; j++) {
            is_first = !str_equal(agenda->items[j].series->id, info->series->id) ||
                       agenda->items[j].mark == SESSION_OVER;
        }
        if (is_first) {
            listing_add(canvas, &listing, info, LEAD_DAY);
        }
    }
    if (listing.n == 0) {
        column_banner(
            column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_ACTIVITIES_NONE_KIND), NULL});
    } else {
        column_rows(column, listing.rows, listing.n);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    bool by_kind = is_by_kind(app_location(canvas->app));
    struct chip chips[2] = {
        {.tap = {.id = "by.day",
                 .action = {ACT_FILTER, 0, ""},
                 .state = by_kind ? TAP_NORMAL : TAP_CHOSEN},
         .label = T(canvas, MSG_ACTIVITIES_BY_DAY)},
        {.tap = {.id = "by.kind",
                 .action = {ACT_FILTER, 0, "*"},
                 .state = by_kind ? TAP_CHOSEN : TAP_NORMAL},
         .label = T(canvas, MSG_ACTIVITIES_BY_KIND)},
    };
    column_title_chips(column,
                       menu_title(canvas, MENU_ACTIVITIES,
                                  category_shown(app_location(canvas->app)),
                                  T(canvas, MSG_ACTIVITIES_TITLE)),
                       chips, 2);
    if (by_kind) {
        put_by_kind(canvas, column);
    } else {
        put_by_day(canvas, column);
    }
}

static struct button week_button(const struct canvas *canvas, const char *id, enum msg label,
                                 int days)
{
    return (struct button){
        .tap = {.id = id,
                .action = {ACT_DAY, days, NULL},
                .state = days > WEEKS_AHEAD * DAYS_SHOWN ? TAP_DISABLED : TAP_NORMAL},
        .label = T(canvas, label)};
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button mine = {
        .tap = {.id = "activities.mine", .action = {ACT_GO, SCREEN_TICKETS, ""}},
        .label = T(canvas, MSG_ACTIVITIES_MINE),
        .icon = "ticket",
    };
    bool by_day = !is_by_kind(app_location(app));
    int days = (int)(days_first(app) - day_of_instant(app->setup.now));
    const struct button buttons[] = {
        by_day && days > 0
            ? week_button(canvas, "week.before", MSG_ROOMS_WEEK_BEFORE, days - DAYS_SHOWN)
            : mine,
        week_button(canvas, "week.after", MSG_ROOMS_WEEK_AFTER, days + DAYS_SHOWN)};
    chrome_bottom(canvas, &rest, buttons, by_day ? 2 : 1);
    canvas->is_beside = true;
    chrome_column(canvas, rest, "list.activities", T(canvas, MSG_ACTIVITIES_TITLE), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    (void)effects;
    struct location *location = app_location_mutable(app);
    switch ((enum action_kind)action->kind) {
    case ACT_DAY:
        days_choose(app, action);
        return true;
    case ACT_FILTER:
        str_copy(location->filter, sizeof location->filter, action->ref);
        location->page = 0;
        app_load(app);
        return true;
    default:
        return false;
    }
}

const struct screen screen_activities = {
    .name = "activities", .load = load, .view = view, .act = act};

/* ---- the dates of one series ---- */

static void load_series(struct app *app)
{
    struct agenda_source source = app_agenda_source(app);
    app->model.agenda =
        agenda_next(&source, app_location(app)->ref, COURSE_LOADED, &app->model.arena);
    queues_load(app);
    lately_load(app, RECAP_OF_SERIES, app_location(app)->ref);
}

static void body_series(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct series *series =
        catalogue_find_bookable(app->setup.catalogue, app_location(app)->ref);
    /* After a ticket, the page is about one person's booking. */
    const char *title =
        canvas_text(canvas, app_is_on_trail(app, SCREEN_TICKET) ? series->shown : series->name);
    column_title(column,
                 series->is_confidential ? title
                                         : menu_title(canvas, MENU_SERIES, series->id, title),
                 canvas_text(canvas, series->line));
    struct fact facts[FACTS_MAX];
    size_t n = facts_of(canvas, &series->facts, facts);
    course_put_chips(canvas, column);
    /* A service's page has just shown the facts, and its button promised the dates. */
    bool are_dates_first = app_is_on_trail(app, SCREEN_SERVICE);
    if (!are_dates_first) {
        column_facts(column, FACTS_BESIDE, facts, n);
    }
    column_content(column);
    queues_put_during(canvas, column, series->id);
    concerns_put_row(canvas, column, series->answers);
    series_put_ways(canvas, column, series->id, NULL);
    struct listing listing = listing_make(canvas);
    for (size_t i = 0; i < app->model.agenda.n && i < SERIES_DATES; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        listing_add(canvas, &listing, info, LEAD_DAY_ONLY);
        if (info->mark != SESSION_WITHDRAWN && !text_is_empty(info->where) &&
            !str_equal(info->where.zh, series->facts.where.zh)) {
            listing.rows[i].line2 =
                TF(canvas, MSG_SESSIONS_RELOCATED, canvas_text(canvas, info->where));
        }
    }
    if (listing.n == 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "info",
                                               T(canvas, MSG_STATION_PAGE_NO_DATES), NULL});
    } else {
        column_titled_rows(column, T(canvas, MSG_ITEM_NEXT_TIMES), listing.rows, listing.n);
    }
    if (are_dates_first) {
        column_facts(column, FACTS_BESIDE, facts, n);
    }
    lately_put(canvas, column, LATELY_SHOWN);
}

static void view_series(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (!catalogue_find_bookable(app->setup.catalogue, app_location(app)->ref)) {
        chrome_gone(canvas, rest);
        return;
    }
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.dates", T(canvas, MSG_ITEM_NEXT_TIMES), body_series);
}

const struct screen screen_series = {
    .name = "series", .load = load_series, .view = view_series, .act = queue_act};
