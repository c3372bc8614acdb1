#include "kiosk/screens/booking/days.h"

#include "core/domain/calendar.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/timetable.h"

static int days_before(const struct app *app)
{
    return (app_location(app)->arg - 1) / DAYS_SHOWN * DAYS_SHOWN;
}

day_number days_first(const struct app *app)
{
    return day_of_instant(app->setup.now) + days_before(app);
}

void days_put_weeks(const struct canvas *canvas, struct column *column, int32_t ahead)
{
    int before = days_before(canvas->app);
    const struct chip chips[] = {
        {.tap = {.id = "week.before",
                 .action = {ACT_DAY, before - DAYS_SHOWN, NULL},
                 .state = before > 0 ? TAP_NORMAL : TAP_DISABLED},
         .label = T(canvas, MSG_ROOMS_WEEK_BEFORE),
         .icon = "back"},
        {.tap = {.id = "week.after",
                 .action = {ACT_DAY, before + DAYS_SHOWN, NULL},
                 .state = before + DAYS_SHOWN <= ahead ? TAP_NORMAL : TAP_DISABLED},
         .label = T(canvas, MSG_ROOMS_WEEK_AFTER),
         .icon = "next"}};
    if (ahead >= DAYS_SHOWN) {
        column_chips(column, chips, 2);
    }
}

int days_shown(const struct app *app, const int counts[DAYS_SHOWN])
{
    int day = app_location(app)->arg - 1;
    if (day >= 0) {
        return day % DAYS_SHOWN;
    }
    for (day = 0; day < DAYS_SHOWN; day++) {
        if (counts[day] > 0) {
            return day;
        }
    }
    return 0;
}

const char *days_word(const struct canvas *canvas, int d, int width_px)
{
    const char *word = T(canvas, d == 0 ? MSG_DAY_TODAY : MSG_DAY_TOMORROW);
    struct text_block text = {.utf8 = word, .type = TYPE_TAG, .px = 28};
    if (d < 2 && widget_text_width(&canvas->ui, &text) <= width_px) {
        return word;
    }
    return text_weekday(canvas->lang,
                        instant_of_day(day_of_instant(canvas->app->setup.now) + d, 0));
}

const char *days_lead(const struct canvas *canvas, instant at)
{
    day_number today = day_of_instant(canvas->app->setup.now), day = day_of_instant(at);
    bool is_this_week = day - today < DAYS_SHOWN && weekday_of_day(day) >= weekday_of_day(today);
    if (is_this_week) {
        return text_weekday(canvas->lang, at);
    }
    return canvas->lang == LANG_EN
               ? text_date(canvas->arena, LANG_EN, at)
               : TF(canvas, MSG_ACTIVITIES_DATE, TN(canvas, date_of_day(day).month),
                    TN(canvas, date_of_day(day).day));
}

static const char *count_words(const struct canvas *canvas, int count, enum msg some)
{
    return count == 0 ? T(canvas, MSG_ACTIVITIES_COUNT_NONE) : TF(canvas, some, TN(canvas, count));
}

/* All tabs say their count in words, or all show only the number, in brackets. */
static bool counts_fit(const struct canvas *canvas, const int counts[DAYS_SHOWN], enum msg some,
                       int width_px)
{
    for (int d = 0; d < DAYS_SHOWN; d++) {
        struct text_block text = {.utf8 = count_words(canvas, counts[d], some), .type = TYPE_TAG};
        if (widget_text_width(&canvas->ui, &text) > width_px) {
            return false;
        }
    }
    return true;
}

static int tab_room(const struct canvas *canvas, const struct column *column, int across)
{
    return column->box.w / across - style_px(&canvas->app->style, 16);
}

/* All days beside each other, unless that leaves no room for a finger or for their shortest words.
 */
static int days_across(const struct canvas *canvas, const struct column *column)
{
    instant today = canvas->app->setup.now;
    const struct style *style = &canvas->app->style;
    int room = tab_room(canvas, column, DAYS_SHOWN);
    if (box_column(column->box, 0, DAYS_SHOWN, style->key_gap_px).w < style->touch_px) {
        return (DAYS_SHOWN + 1) / 2;
    }
    for (int d = 0; d <= DAYS_SHOWN; d++) {
        const char *word = d < DAYS_SHOWN ? text_weekday(canvas->lang, today + d * DAY_S)
                                          : T(canvas, MSG_ACTIVITIES_COUNT_NONE);
        struct text_block text = {.utf8 = word, .type = TYPE_TAG, .px = 28};
        if (widget_text_width(&canvas->ui, &text) > room) {
            return (DAYS_SHOWN + 1) / 2;
        }
    }
    return DAYS_SHOWN;
}

/* The last line's tabs are as wide as the others. */
static void put_tabs(const struct canvas *canvas, struct column *column, const struct day_tab *tabs,
                     int across)
{
    const struct style *style = &canvas->app->style;
    struct ui quiet = widget_dry(&canvas->ui);
    for (int d = 0; d < DAYS_SHOWN; d += across) {
        int n = DAYS_SHOWN - d < across ? DAYS_SHOWN - d : across;
        column_gap(column, d == 0 ? style->gap_px : style->key_gap_px);
        struct box at = column_natural(column);
        struct box box = column_take(column, widget_day_tabs(&quiet, at, tabs + d, (size_t)n));
        box.w = (box.w + style->key_gap_px) * n / across - style->key_gap_px;
        widget_day_tabs(&column->ui, box, tabs + d, (size_t)n);
    }
}

void days_put(const struct canvas *canvas, struct column *column, const int counts[DAYS_SHOWN],
              enum msg some)
{
    const struct app *app = canvas->app;
    int before = days_before(app);
    int shown = days_shown(app, counts);
    int across = days_across(canvas, column), width = tab_room(canvas, column, across);
    bool has_words = counts_fit(canvas, counts, some, width);
    struct day_tab tabs[DAYS_SHOWN];
    for (int d = 0; d < DAYS_SHOWN; d++) {
        tabs[d] = (struct day_tab){
            .tap = {.id = arena_printf(canvas->arena, "day.%d", before + d),
                    .action = {ACT_DAY, before + d, NULL},
                    .state = d == shown ? TAP_CHOSEN : TAP_NORMAL},
            .over = days_word(canvas, before + d, width),
            .number = TN(canvas, date_of_day(days_first(app) + d).day),
            .under = has_words ? count_words(canvas, counts[d], some)
                               : arena_printf(canvas->arena, "(%d)", counts[d]),
        };
    }
    put_tabs(canvas, column, tabs, across);
}

void days_choose(struct app *app, const struct action *action)
{
    struct location *location = app_location_mutable(app);
    location->arg = (int)action->arg + 1;
    location->page = 0;
    app_load(app);
}
