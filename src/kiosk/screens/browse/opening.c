/* The station's phones and address, its coming closures, and its hours on the next seven days and
 * on public holidays. */
#include "base/str.h"
#include "core/content/catalogue/on_offer.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/opening_words.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/hours.h"
#include "kiosk/layout/written.h"
#include "lib/printer/slip.h"

constexpr int DAYS = 7;
constexpr int ROWS = DAYS + 1;
constexpr int CONTACTS_MAX = 4;

struct hours_row {
    const char *day, *open, *staffed; /* `open` is NULL at a station without a week. */
    const char *sentence;             /* both hours, for speech and paper; NULL in the head */
    bool is_today;
};

static const struct station *find_station(const struct app *app)
{
    return catalogue_find_station(app->setup.catalogue, app->setup.station);
}

static bool has_week(const struct app *app, instant at)
{
    return station_find_hours(find_station(app), at).week != nullptr;
}

/* `open` and `staffed` are NULL if there are no such hours. */
static struct hours_row word_row(const struct canvas *canvas, const char *day, bool has_door,
                                 const char *open, const char *staffed)
{
    struct hours_row row = {
        .day = day, .staffed = staffed != nullptr ? staffed : T(canvas, MSG_OPENING_NO_STAFF)};
    row.sentence = staffed != nullptr ? TF(canvas, MSG_OPENING_STAFFED, staffed) : row.staffed;
    if (has_door) {
        row.open = open != nullptr ? open : T(canvas, MSG_HOURS_SHUT);
        row.sentence =
            open == nullptr && staffed == nullptr
                ? row.open
                : arena_printf(canvas->arena, "%s\n%s",
                               open != nullptr ? TF(canvas, MSG_OPENING_OPEN, open) : row.open,
                               row.sentence);
    }
    return row;
}

static struct hours_row make_row(const struct canvas *canvas, int days_ahead)
{
    const struct app *app = canvas->app;
    instant at = app->setup.now + (instant)days_ahead * DAY_S;
    const char *open = hours_say_day(canvas, find_station(app), PRESENCE_OPEN, day_of_instant(at));
    const char *staffed =
        hours_say_day(canvas, find_station(app), PRESENCE_THERE, day_of_instant(at));
    struct hours_row row =
        word_row(canvas, text_day(canvas->arena, canvas->lang, at),
                 has_week(app, app->setup.now) && has_week(app, at), open, staffed);
    struct presence_span events =
        on_offer_find_events(app->setup.catalogue, app->setup.station, day_of_instant(at));
    if (row.open != nullptr && open == nullptr && events.from != 0) {
        row.open = TF(canvas, MSG_OPENING_EVENTS_ONLY,
                      text_span(canvas->arena, events.from, events.until));
        row.sentence = arena_printf(canvas->arena, "%s\n%s", row.open,
                                    staffed != nullptr ? TF(canvas, MSG_OPENING_STAFFED, staffed)
                                                       : row.staffed);
    }
    row.is_today = days_ahead == 0;
    return row;
}

/* The usual hours on public holidays. Its `day` is NULL at a station without a week. */
static struct hours_row make_holiday_row(const struct canvas *canvas)
{
    const struct opening_week *week =
        station_find_hours(find_station(canvas->app), canvas->app->setup.now).week;
    if (week == nullptr) {
        return (struct hours_row){};
    }
    const struct opening_day *hours = week->days[OPENING_HOLIDAYS];
    return word_row(canvas, opening_say_row(canvas->lang, OPENING_HOLIDAYS), true,
                    opening_say_day(canvas->arena, canvas->lang, &hours[OPENING_OPEN]),
                    opening_say_day(canvas->arena, canvas->lang, &hours[OPENING_STAFFED]));
}

static int put_cells(const struct ui *ui, struct box box, const struct hours_row *row, colour back)
{
    const char *cells[] = {row->day, row->open != nullptr ? row->open : row->staffed, row->staffed};
    int n = row->open != nullptr ? 3 : 2, pad = style_px(ui->style, 16), highest = 0;
    struct box inner = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    for (int i = 0; i < n; i++) {
        struct text_block text = {
            .utf8 = cells[i],
            .type = ui->style->type_scale == SCALE_LARGE ? TYPE_SMALL : TYPE_BODY,
            .face = row->is_today || row->sentence == nullptr ? FACE_BOLD : FACE_REGULAR,
            .line_height = LINES_TITLE,
            .is_part = true,
            .back = back};
        int height = widget_text(ui, box_column(inner, i, n, pad), &text);
        highest = height > highest ? height : highest;
    }
    return highest + 2 * pad;
}

static int put_row(const struct ui *ui, struct box box, const struct hours_row *row)
{
    const struct style *style = ui->style;
    struct ui dry = widget_dry(ui);
    colour back = row->sentence == nullptr ? style->bg
                  : row->is_today          ? style->accent.tint
                                           : style->surface;
    box.h = put_cells(&dry, box, row, back);
    if (ui->list != nullptr) {
        draw_rect(ui->list, box, 0, back);
        put_cells(ui, box, row, back);
        draw_node(ui->list, box,
                  &(struct draw_node){.role = ROLE_TEXT, .name = row->day, .value = row->sentence});
    }
    return box.h + style_px(style, 4);
}

/* The head is repeated where the table goes on in another column or on another page. */
static void put_table(struct column *column, const void *what)
{
    const struct canvas *canvas = column->canvas;
    const struct hours_row *rows = what;
    const struct hours_row head = {.day = T(canvas, MSG_OPENING_DAYS),
                                   .open = rows[0].open != nullptr ? T(canvas, MSG_HOURS_WHEN_OPEN)
                                                                   : nullptr,
                                   .staffed = T(canvas, MSG_HOURS_WHEN_STAFFED)};
    column_space(column);
    for (int i = 0; i < ROWS && rows[i].day != nullptr; i++) {
        int row_px = column_height(column, put_row, &rows[i]);
        int head_px =
            i == 0 || row_px > column_room(column) ? column_height(column, put_row, &head) : 0;
        struct box box = column_take(column, head_px + row_px);
        if (head_px > 0) {
            put_row(&column->ui, box_cut_top(&box, head_px), &head);
        }
        put_row(&column->ui, box, &rows[i]);
    }
}

static size_t list_contacts(const struct canvas *canvas, struct fact out[CONTACTS_MAX])
{
    const struct station *station = find_station(canvas->app);
    struct desk_phone now = desk_phone(canvas->app);
    size_t n = 0;
    if (!str_equal(now.number, station->phone) && !str_equal(now.number, station->night_phone)) {
        out[n++] = (struct fact){
            .icon = "phone", .label = T(canvas, MSG_SOS_DUTY_PHONE), .value = now.number};
    }
    out[n++] = (struct fact){
        .icon = "phone", .label = T(canvas, MSG_OPENING_PHONE_LABEL), .value = station->phone};
    if (station->night_phone[0] != '\0') {
        out[n++] = (struct fact){.icon = "phone",
                                 .label = T(canvas, MSG_OPENING_AFTER_HOURS),
                                 .value = station->night_phone};
    }
    out[n++] = (struct fact){.icon = "pin",
                             .label = T(canvas, MSG_OPENING_ADDRESS),
                             .value = canvas_text(canvas, station->address)};
    return n;
}

static const char *say_usual(const struct canvas *canvas)
{
    const struct station *station = find_station(canvas->app);
    instant now = canvas->app->setup.now;
    return station_say_usual(station, now, canvas->lang, canvas->arena);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct fact contacts[CONTACTS_MAX];
    /* The table also knows the duties, so it replaces the usual hours where it is complete. */
    bool has_table = !app->setup.has_lost_time && has_week(app, app->setup.now);
    column_title(column, T(canvas, MSG_OPENING_TITLE), has_table ? nullptr : say_usual(canvas));
    column_facts(column, FACTS_TIGHT, contacts, list_contacts(canvas, contacts));
    if (!app->setup.has_lost_time) {
        written_put_desk(canvas, column);
        written_put_closure(canvas, column, app->setup.now + (instant)CLOSURE_DAYS_MAX * DAY_S);
        const char *planned =
            station_say_planned(find_station(app), app->setup.now, canvas->lang, canvas->arena);
        if (planned != nullptr) {
            column_banner(column, &(struct banner){TONE_YELLOW, "calendar", planned, nullptr});
        }
    }
    written_put_message(canvas, column);
    if (!app->setup.has_lost_time) {
        column_content(column);
        column_group(column, put_table, canvas->subject);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    if (find_station(app) == nullptr) {
        chrome_gone(canvas, rest);
        return;
    }
    struct hours_row *rows = arena_array(canvas->arena, ROWS, sizeof *rows);
    for (int i = 0; i < DAYS; i++) {
        rows[i] = make_row(canvas, i);
    }
    rows[DAYS] = make_holiday_row(canvas);
    canvas->subject = rows;
    struct button print = print_page_button(canvas, "opening.print", MSG_PLAN_PRINT);
    chrome_bottom(canvas, &rest, &print, app->printer != PRINTER_NONE);
    chrome_column(canvas, rest, "list.opening", T(canvas, MSG_OPENING_TITLE), body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
    } else if (action->kind == ACT_BACK || action->kind == ACT_HOME || action->kind == ACT_GO) {
        app_drop_page_slip(app, effects);
    }
    return action->kind == ACT_REPRINT;
}

/* Following days with the same hours share a field, which keeps the slip short. */
static void print_days(const struct canvas *canvas, struct slip_field *field)
{
    for (int i = 0; i < DAYS; i++) {
        struct hours_row first = make_row(canvas, i);
        const char *days = first.day;
        while (i + 1 < DAYS && str_equal(make_row(canvas, i + 1).sentence, first.sentence)) {
            i++;
            days = TF(canvas, MSG_CLOSURE_SPAN, first.day, make_row(canvas, i).day);
        }
        *field++ = (struct slip_field){days, first.sentence};
    }
}

static bool prints(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct station *station = find_station(app);
    if (station == nullptr) {
        return false;
    }
    *out = (struct slip_data){.station = slip_place_words(arena, canvas.lang, station->name),
                              .title = T(&canvas, MSG_OPENING_TITLE),
                              .printed_at = slip_printed_at(&canvas)};
    struct fact contacts[CONTACTS_MAX];
    size_t n = list_contacts(&canvas, contacts);
    for (size_t i = 0; i < n; i++) {
        out->asked[i] = (struct slip_field){contacts[i].label, contacts[i].value};
    }
    out->asked[n++] = (struct slip_field){T(&canvas, MSG_OPENING_USUAL), say_usual(&canvas)};
    if (!app->setup.has_lost_time) {
        out->remark =
            station_say_closures(station, app->setup.now, CLOSURE_DAYS_MAX, canvas.lang, arena);
        out->asked[n].text = station_say_planned(station, app->setup.now, canvas.lang, arena);
        print_days(&canvas, &out->asked[n + (out->asked[n].text != nullptr)]);
    }
    return true;
}

const struct screen screen_opening = {
    .name = "opening", .prints = prints, .view = view, .act = act};
