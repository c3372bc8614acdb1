#include "kiosk/layout/chrome.h"
#include "kiosk/layout/running.h"
#include "kiosk/layout/writing.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/booking/no_slip.h"
#include "kiosk/screens/booking/own_arrival.h"
#include "kiosk/screens/forms/flow.h"

#include <string.h>

#include "base/ascii.h"
#include "base/base32.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/arrival.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "features/help_calls/rules.h"
#include "kiosk/app/own_lookup.h"

/* Finding one's ticket: by its slip, its short code or number, a texted code, or with the help of
 * staff. */

enum { NUMBER_DIGITS = TICKET_SIZE - 1 };

#define NUMBER_PATTERN "XXX-XXXX-XXX"
#define CODE_PATTERN "XX XX XX XX"

/* The code on the sample is of the pattern: nobody's ticket. */
static struct slip_sample sample_of(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    return (struct slip_sample){.station = station ? canvas_text(canvas, station->name) : NULL,
                                .what = T(canvas, MSG_TICKETS_SAMPLE),
                                .number = CODE_PATTERN,
                                .payload = CODE_PATTERN,
                                .at_number = T(canvas, MSG_TICKETS_SAMPLE_NUMBER),
                                .at_code = T(canvas, MSG_TICKETS_SAMPLE_CODE),
                                .foot = written_find_desk(app) != DESK_EMPTY
                                            ? T(canvas, MSG_TICKETS_SAMPLE_FOOT)
                                            : nullptr};
}

/* Below the ways there are, where a page has room for it. */
static void put_sample(const struct canvas *canvas, struct column *column)
{
    struct slip_sample sample = sample_of(canvas);
    int height = column_height(column, card_slip_sample, &sample);
    bool is_upright = canvas->app->style.orientation == PORTRAIT;
    bool has_room =
        column->air == AIR_WIDE || height + canvas->app->style.gap_px <= column_room(column);
    if (!is_upright || !has_room) {
        return;
    }
    column_space(column);
    card_slip_sample(&column->ui, column_take(column, height), &sample);
}

/* In a wide window it stands beside them. */
static void view_sample_beside(const struct canvas *canvas, struct box *rest)
{
    const struct style *style = &canvas->app->style;
    if (style->orientation == PORTRAIT || style->type_scale == SCALE_LARGE) {
        return;
    }
    struct box box = box_inset(*rest, style->margin_px, style->gap_px);
    struct box at = box_column(box, 1, 2, style->margin_px);
    struct slip_sample sample = sample_of(canvas);
    struct ui quiet = widget_dry(&canvas->ui);
    if (card_slip_sample(&quiet, at, &sample) > at.h) {
        return;
    }
    rest->w = at.x - rest->x;
    card_slip_sample(&canvas->ui, at, &sample);
}

/* A phone number alone lists nothing, so staff look it up. When none are there, the row says when
 * they are back. */
static struct row staff_row(const struct canvas *canvas)
{
    struct row row = {.icon = "user", .title = T(canvas, MSG_TICKETS_BY_STAFF)};
    if (written_find_desk(canvas->app) == DESK_EMPTY) {
        struct banner desk = written_tell_desk(canvas);
        row.line = desk.title;
        row.line2 = desk.line;
        return row;
    }
    row.tap = (struct tap){.id = "tickets.phone", .action = {ACT_CALL, 0, CALL_TO_LOOK_UP}};
    row.line = T(canvas, MSG_TICKETS_BY_STAFF_LINE);
    row.end = ROW_CHEVRON;
    return row;
}

/* With a session or CALL_TO_CHECK_IN as its ref, the screen shows only the ways that check in. */
static bool is_to_check_in(const struct app *app)
{
    struct session_ref ref;
    return session_id_parse(app_location(app)->ref, &ref) ||
           str_equal(app_location(app)->ref, CALL_TO_CHECK_IN);
}

/* Writes a row for each running event that a phone number checks in for, or only for the screen's
 * own session. Returns how many. */
static size_t make_arrival_rows(const struct canvas *canvas, struct row *rows)
{
    const char *wanted = app_location(canvas->app)->ref;
    struct session_ref ref;
    struct running_event *events = nullptr;
    size_t n = 0, all = running_list_events(canvas, &events);
    for (const struct running_event *event = events; event < events + all; event++) {
        if (own_arrival_is_offered(canvas->app, event->session) &&
            (!session_id_parse(wanted, &ref) || str_equal(wanted, event->session))) {
            rows[n++] = (struct row){
                .tap = {.id = arena_printf(canvas->arena, "arrive.%s", event->series->id),
                        .action = {ACT_ARRIVED, 0, event->session}},
                .icon = "phone",
                .title = T(canvas, MSG_ARRIVAL_BY_PHONE),
                .line = canvas_text(canvas, event->series->name),
                .end = ROW_CHEVRON};
        }
    }
    return n;
}

static const char *say_title(const struct canvas *canvas)
{
    return T(canvas, is_to_check_in(canvas->app) ? MSG_ARRIVE_TITLE : MSG_TICKETS_TITLE);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    bool is_online = app->link.state == LINK_ONLINE;
    bool checks_in = is_to_check_in(app);
    constexpr size_t OTHER_ROWS = 4;
    struct row *rows =
        arena_array(canvas->arena, app->setup.catalogue->series_len + OTHER_ROWS, sizeof *rows);
    rows[0] = (struct row){.icon = "scan",
                           .title = T(canvas, MSG_TICKETS_SCAN),
                           .line = T(canvas, MSG_TICKETS_SCAN_HINT)};
    const size_t arrivals = make_arrival_rows(canvas, rows + 1);
    size_t n = 1 + arrivals;
    rows[n++] =
        (struct row){.tap = {.id = "tickets.number", .action = {ACT_GO, SCREEN_TICKET_NUMBER, ""}},
                     .icon = "keyboard",
                     .title = T(canvas, MSG_TICKETS_NUMBER),
                     .line = T(canvas, MSG_TICKETS_NUMBER_HINT),
                     .end = ROW_CHEVRON};
    if (own_lookup_is_set_up(app)) {
        rows[n++] =
            (struct row){.tap = {.id = "tickets.own",
                                 .action = {ACT_GO, SCREEN_OWN_PHONE, ""},
                                 .state = is_online ? TAP_NORMAL : TAP_DISABLED},
                         .icon = "sms",
                         .title = T(canvas, checks_in ? MSG_ARRIVE_BY_CODE : MSG_TICKETS_PHONE),
                         .line = T(canvas, is_online ? MSG_OWN_ROW_LINE : MSG_OWN_OFFLINE),
                         .end = ROW_CHEVRON};
    }
    if (!checks_in && no_slip_can_call(app)) {
        rows[n++] = staff_row(canvas);
    }
    column_title(column, say_title(canvas),
                 checks_in && arrivals == 0 ? T(canvas, MSG_ARRIVE_HOW) : NULL);
    if (app->visit.rider.has_card) { /* it takes the place of the hint to scan */
        rows[0] =
            (struct row){.tap = {.id = "tickets.card", .action = {ACT_GO, SCREEN_REPORTS, ""}},
                         .icon = "scan",
                         .title = T(canvas, MSG_REPORTS_TITLE),
                         .line = T(canvas, MSG_REPORTS_LINE),
                         .end = ROW_CHEVRON};
    }
    column_rows(column, rows, n);
    put_sample(canvas, column);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button help;
    bool has_help = is_to_check_in(app) && written_find_desk(app) != DESK_EMPTY &&
                    no_slip_make_button(canvas, &help);
    chrome_bottom(canvas, &rest, &help, has_help ? 1 : 0);
    view_sample_beside(canvas, &rest);
    chrome_column(canvas, rest, "list.tickets", say_title(canvas), body);
}

const struct screen screen_tickets = {
    .name = "tickets", .load = own_lookup_load, .view = view, .act = no_slip_act};

/* ---- by short code or number ---- */

/* The location's `arg` once she has asked for letters. */
constexpr int WANTS_LETTERS = 1;

/* A receipt's number has letters, and is longer than a short code. */
static bool is_typing_number(const struct app *app)
{
    const char *typed = app->visit.lookup.number;
    return app_location(app)->arg == WANTS_LETTERS || strlen(typed) > NUMBER_SHORT_DIGITS ||
           ascii_count_digits(typed) != strlen(typed);
}

static bool number_is_good(const struct app *app, char number[TICKET_SIZE])
{
    return strlen(app->visit.lookup.number) == NUMBER_DIGITS &&
           number_parse(app->visit.lookup.number, number);
}

static bool is_short(const struct app *app)
{
    uint32_t number;
    return number_parse_short(app->visit.lookup.number, &number);
}

static const char *number_trouble(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    char number[TICKET_SIZE];
    int64_t wait_ms = lookup_wait_ms(app, TRIES_SHORT);
    if (app->visit.lookup.is_short_unknown && app->visit.lookup.number[0] == '\0') {
        return wait_ms > 0 ? TF(canvas, MSG_TICKETS_SHORT_LIMIT,
                                TN(canvas, (wait_ms + MINUTE_S * 1000 - 1) / (MINUTE_S * 1000)))
                           : T(canvas, app->link.state == LINK_OFFLINE ? MSG_TICKETS_SHORT_OFFLINE
                                                                       : MSG_TICKETS_SHORT_UNKNOWN);
    }
    bool is_whole = strlen(app->visit.lookup.number) == NUMBER_DIGITS;
    return is_whole && !number_is_good(app, number) ? T(canvas, MSG_TICKETS_NUMBER_BAD) : NULL;
}

/* In pairs, as on the slip. */
static const char *group_code(struct arena *arena, const char *digits)
{
    const char *text = "";
    for (size_t i = 0; i < strlen(digits); i += 2) {
        text = arena_printf(arena, "%s%s%.2s", text, i > 0 ? " " : "", digits + i);
    }
    return text;
}

/* Draws the title and the field, and returns their height. */
static int put_field(const struct canvas *canvas, struct box box)
{
    const char *typed = canvas->app->visit.lookup.number;
    const bool is_number = is_typing_number(canvas->app);
    const char *name = T(canvas, is_number ? MSG_SHORT_CODE_NUMBER : MSG_TICKETS_NUMBER);
    const int top = box.y;
    chrome_title(canvas, &box, name,
                 T(canvas, is_number ? MSG_SHORT_CODE_NUMBER_HINT : MSG_TICKETS_NUMBER_HINT));
    struct input input = {.tap = {.id = "field.number", .action = {ACT_FOCUS, 0, "number"}},
                          .name = is_number ? name : T(canvas, MSG_TICKETS_NUMBER_WHERE),
                          .text = is_number ? text_groups(canvas->arena, typed, '-')
                                            : group_code(canvas->arena, typed),
                          .hint = is_number ? NUMBER_PATTERN : CODE_PATTERN,
                          .is_bold = true,
                          .focus = FIELD_CURSOR,
                          .error = number_trouble(canvas)};
    box.h = 0;
    return box.y + input_field(&canvas->ui, box, &input) + canvas->app->style.gap_px - top;
}

static void put_keypad(const struct canvas *canvas, struct box box)
{
    struct canvas measuring = *canvas;
    measuring.ui = widget_dry(&canvas->ui);
    const struct box pad = chrome_pad(canvas, &box, put_field(&measuring, box), 0);
    put_field(canvas, box);
    const struct keys keys = chrome_keys(canvas);
    input_digit_pad(&canvas->ui, pad, &keys);
}

static void view_number(const struct app *app, struct canvas *canvas)
{
    const struct style *style = &app->style;
    char number[TICKET_SIZE];
    const bool is_number = is_typing_number(app);
    const int left =
        (is_number ? NUMBER_DIGITS : NUMBER_SHORT_DIGITS) - (int)strlen(app->visit.lookup.number);
    const bool is_good = number_is_good(app, number) || is_short(app);
    canvas->has_keys = true;
    struct box rest = chrome_begin(canvas);
    /* The ticket's page has its button for cancelling in the left half. */
    const struct button buttons[] = {
        {.tap = {.id = "tickets.letters", .action = {.kind = ACT_NEXT}},
         .label = is_number ? nullptr : T(canvas, MSG_SHORT_CODE_LETTERS)},
        {.tap = {.id = "tickets.go",
                 .action = {.kind = ACT_LOOK_UP},
                 .state = is_good ? TAP_NORMAL : TAP_DISABLED},
         .label = left > 0 && !is_good ? TF(canvas, MSG_TICKETS_DIGITS_LEFT, TN(canvas, left))
                                       : T(canvas, MSG_TICKETS_GO),
         .icon = "search",
         .kind = BUTTON_FILLED}};
    chrome_bottom(canvas, &rest, buttons, 2);
    if (is_number) {
        chrome_keyboard(canvas, &rest, KEYS_UPPER, is_good);
        put_field(canvas, box_inset(rest, style->margin_px, style->gap_px));
    } else {
        put_keypad(canvas, box_inset(rest, style->margin_px, style->gap_px));
    }
}

static void look_up(struct app *app, struct effects *effects)
{
    char number[TICKET_SIZE];
    uint32_t short_number;
    if (number_parse_short(app->visit.lookup.number, &short_number)) {
        lookup_short(app, short_number, effects);
        return;
    }
    if (!number_is_good(app, number)) {
        return;
    }
    lookup_number(app, number, "", effects);
    app->visit.lookup.shown = SHOWN_SLIP;
    app_go(app, SCREEN_TICKET, number);
}

static void key_number(struct app *app, uint32_t code, struct effects *effects)
{
    char *typed = app->visit.lookup.number;
    size_t n = strlen(typed);
    if (code == EVENT_KEY_ENTER || code == KEY_DONE) {
        look_up(app, effects);
    } else if (code == EVENT_KEY_DELETE && n > 0) {
        typed[n - 1] = '\0';
    } else if (code == KEY_CLEAR) {
        typed[0] = '\0';
    } else if (code < 0x80 && base32_value((char)code) >= 0 && n < NUMBER_DIGITS) {
        typed[n] = base32_digit((unsigned)base32_value((char)code));
        typed[n + 1] = '\0';
        app->visit.lookup.is_short_unknown = false;
    }
}

static bool act_number(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_KEY:
        /* A ninth digit on the keypad is a slip of the finger. */
        if (is_typing_number(app) || !is_short(app) || action->arg < '0') {
            key_number(app, (uint32_t)action->arg, effects);
        }
        return true;
    case ACT_NEXT:
        app_location_mutable(app)->arg = WANTS_LETTERS;
        app->visit.lookup.is_short_unknown = false;
        return true;
    case ACT_LOOK_UP:
        look_up(app, effects);
        return true;
    default:
        return false;
    }
}

const struct screen screen_ticket_number = {.name = "ticket_number",
                                            .is_entering = true,
                                            .view = view_number,
                                            .act = act_number,
                                            .key = key_number};
