#include "kiosk/screens/riders/riders.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/arrival.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/riders.h"
#include "features/riders/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/running.h"

/* 签到: one touch, and what there is for riders today. The page ends the visit by itself. */

/* ---- on home ---- */

bool rider_card_button(const struct canvas *canvas, struct button *out)
{
    const struct app *app = canvas->app;
    const struct rider *rider = &app->visit.rider;
    *out = (struct button){.tap = {.id = "rider.card", .action = {ACT_GO, SCREEN_CARD, ""}},
                           .label = T(canvas, MSG_CARD_NAME),
                           .line = T(canvas, MSG_CARD_LINE)};
    if (rider->has_card && rider->standing == CARD_IN_FORCE) {
        *out =
            (struct button){.tap = {.id = "rider.reports", .action = {ACT_GO, SCREEN_REPORTS, ""}},
                            .label = T(canvas, MSG_REPORTS_TITLE),
                            .line = T(canvas, MSG_REPORTS_LINE)};
    }
    return app->visit.visitor == VISITOR_RIDER && rider_is_offered(app);
}

bool rider_present_button(const struct canvas *canvas, struct button *out)
{
    /* Beside a booking's check-in, this one must not look like it. */
    bool has_booking = reports_find_check_ins(canvas, out, 1) > 0;
    /* It has the station's colour, which stands out from the riders' header and scene. */
    struct accent *accent = arena_alloc(canvas->arena, sizeof *accent);
    *accent = style_accent(&canvas->app->style, AUDIENCE_RESIDENT);
    *out = (struct button){.tap = {.id = "rider.present", .action = {.kind = ACT_PRESENT}},
                           .label = T(canvas, has_booking ? MSG_PRESENT_GO_REST : MSG_PRESENT_GO),
                           .line = T(canvas, MSG_PRESENT_LINE),
                           .icon = "touch",
                           .kind = has_booking ? BUTTON_OUTLINE : BUTTON_FILLED,
                           .size = BUTTON_HUGE};
    if (canvas->app->visit.rider.is_checked_in) {
        out->label = has_booking ? out->label : T(canvas, MSG_PRESENT_IS_DONE);
        out->line = T(canvas, has_booking ? MSG_PRESENT_IS_DONE : MSG_PRESENT_DONE_LINE);
        out->icon = "check";
        out->kind = BUTTON_OUTLINE;
    }
    out->accent = out->kind == BUTTON_FILLED ? accent : nullptr;
    return canvas->app->visit.visitor == VISITOR_RIDER && rider_is_offered(canvas->app);
}

size_t rider_buttons(const struct canvas *canvas, struct button *buttons, size_t n)
{
    const struct style *style = &canvas->app->style;
    bool is_full = style->orientation == PORTRAIT && style->type_scale == SCALE_LARGE;
    if (is_full || !rider_card_button(canvas, &buttons[n])) {
        return n;
    }
    buttons[n].icon = "scan";
    for (size_t i = 0; i <= n; i++) {
        buttons[i].kind = BUTTON_OUTLINE;
        buttons[i].line = NULL;
    }
    return n + 1;
}

static enum msg outcome(const struct app *app);

/* The next rider must not take the result of a scan for his own. */
static enum msg name_card(enum msg said)
{
    return said == MSG_PRESENT_DONE    ? MSG_PRESENT_WELCOME
           : said == MSG_PRESENT_AGAIN ? MSG_PRESENT_CARD_AGAIN
                                       : said;
}

static bool follows_scan(const struct app *app)
{
    return app_location(app)->arg != 0 && app->visit.submission.intent.kind == OP_PRESENT;
}

const char *rider_greeting(const struct canvas *canvas)
{
    const struct rider *rider = &canvas->app->visit.rider;
    if (!rider->has_card) {
        return NULL;
    }
    const struct submission *submission = &canvas->app->visit.submission;
    struct button due;
    if (canvas->app->visit.visitor == VISITOR_RIDER && submission->intent.kind == OP_PRESENT &&
        memcmp(submission->intent.present.who, rider->who, sizeof rider->who) == 0) {
        enum msg said = reports_find_check_ins(canvas, &due, 1) > 0 ? MSG_PRESENT_BOOKING_DUE
                                                                    : outcome(canvas->app);
        return T(canvas, name_card(said));
    }
    if (canvas->app->visit.visitor != VISITOR_RIDER && reports_find_need(canvas, &due)) {
        return due.label;
    }
    if (canvas->app->visit.visitor != VISITOR_RIDER && rider->parts != 0) {
        int64_t n = reports_count_open(canvas);
        return n > 0 ? TF(canvas, MSG_CARD_WELCOME_COUNT, TN(canvas, n))
                     : T(canvas, MSG_CARD_WELCOME);
    }
    enum msg unknown = rider_is_offered(canvas->app) ? MSG_CARD_UNHEARD : MSG_CARD_UNKNOWN;
    return T(canvas, rider->standing == CARD_IN_FORCE ? MSG_CARD_KNOWN : unknown);
}

/* ---- the page ---- */

/* What became of the last thing they asked for. */
static size_t last_row(const struct canvas *canvas, struct row *row)
{
    const struct rider *rider = &canvas->app->visit.rider;
    if (rider->reports_n == 0) {
        return 0;
    }
    *row = reports_row(canvas, &rider->latest);
    row->title = TF(canvas, MSG_PRESENT_LAST, row->title);
    return 1;
}

static size_t warning_rows(const struct canvas *canvas, struct row *rows, size_t max)
{
    const struct notice *notice;
    size_t n = 0;
    for (size_t i = 0; n < max && (notice = notice_shown(canvas->app, i)) != NULL; i++) {
        if (notice->is_warning) {
            rows[n++] = (struct row){.icon = "alert",
                                     .title = notice_title(canvas, notice),
                                     .line = notice_banner(canvas, notice).line};
        }
    }
    return n;
}

static size_t gift_rows(const struct canvas *canvas, struct row *rows, size_t max)
{
    const struct app *app = canvas->app;
    const struct gift *gift;
    size_t n = 0;
    while (n < max && (gift = catalogue_gift(app->setup.catalogue, app->setup.station,
                                             app->setup.now, n)) != NULL) {
        rows[n++] = (struct row){.icon = gift->icon,
                                 .title = canvas_text(canvas, gift->name),
                                 .line = canvas_text(canvas, gift->line)};
    }
    return n;
}

/* True whatever the hub says later: that somebody was here is noted. */
static enum msg outcome(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    if (submission->state != SUBMISSION_ANSWERED) {
        return MSG_PRESENT_SENDING;
    }
    if (submission->intent.kind == OP_CHECK_IN) {
        enum verdict_code code = submission->answer.verdict.code;
        return submission->answer.status != OK || code == VERDICT_REFUSED ? MSG_CARD_NOT_CHECKED_IN
               : code == VERDICT_ACCEPTED                                 ? MSG_PRESENT_DONE
                                                                          : MSG_ARRIVE_NOTED;
    }
    if (submission->answer.status != OK) {
        return MSG_PRESENT_FAILED;
    }
    return submission->answer.verdict.reason == REASON_ALREADY_HERE ? MSG_PRESENT_AGAIN
                                                                    : MSG_PRESENT_DONE;
}

/* A rider may think that he has checked in for his event too. A confidential one is not named. */
static void put_running_events(const struct canvas *canvas, struct column *column)
{
    struct running_event *events = nullptr;
    size_t n = 0, all = running_list_events(canvas, &events);
    struct row *rows = arena_array(canvas->arena, all + 1, sizeof *rows);
    for (const struct running_event *event = events; event < events + all; event++) {
        if (!event->series->is_confidential) {
            rows[n++] = (struct row){
                .tap = {.id = arena_printf(canvas->arena, "present.event.%s", event->series->id),
                        .action = {ACT_GO, SCREEN_TICKETS, event->session}},
                .icon = "calendar",
                .title = canvas_text(canvas, event->series->name),
                .line = T(canvas, MSG_ARRIVAL_ALSO),
                .end = ROW_CHEVRON};
        }
    }
    if (n > 0) {
        column_rows(column, rows, n);
    } else if (all > 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "scan", T(canvas, MSG_PRESENT_ACTIVITY),
                                               T(canvas, MSG_PRESENT_ACTIVITY_LINE)});
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    put_running_events(canvas, column);
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    size_t room = catalogue->notices_len + catalogue_len(catalogue, CONTENT_GIFT);
    struct row *rows = arena_array(canvas->arena, room + 2, sizeof *rows);
    size_t n = warning_rows(canvas, rows, room);
    if (reports_are_out_of_reach(canvas->app)) {
        column_banner(column, &(struct banner){TONE_YELLOW, "wifioff",
                                               T(canvas, MSG_REPORTS_OFFLINE_LINE), NULL});
    } else if (canvas->app->visit.rider.has_card && glance_has_reconnected(canvas->app)) {
        column_banner_offline(column, MSG_REPORTS_OFFLINE_LINE);
    }
    n += gift_rows(canvas, rows + n, room - n);
    n += last_row(canvas, rows + n);
    if (canvas->app->visit.rider.accepted > 0) {
        rows[n++] = (struct row){.icon = "star",
                                 .title = T(canvas, MSG_PRESENT_THANKS),
                                 .line = TF(canvas, MSG_PRESENT_ACCEPTED,
                                            TN(canvas, canvas->app->visit.rider.accepted))};
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
    const char *lines[] = {T(canvas, MSG_PRESENT_NOT_KEPT), T(canvas, MSG_PRESENT_PHOTO)};
    column_points(column,
                  &(struct points){.lines = lines, .n = canvas->app->visit.rider.has_card ? 2 : 1});
}

static const char *say_room(const struct canvas *canvas, const struct card_errand *booking)
{
    struct session_plan plan;
    return catalogue_find_session(canvas->app->setup.catalogue, booking->session, &plan) &&
                   !text_is_empty(plan.where)
               ? TF(canvas, MSG_PRESENT_SLIP_LINE, T(canvas, MSG_FIELD_WHERE),
                    canvas_text(canvas, plan.where))
               : NULL;
}

/* The booking that was checked in by card. Its number would let a finder cancel it. */
static void body_booking(const struct canvas *canvas, struct column *column)
{
    const struct visit *visit = &canvas->app->visit;
    for (size_t i = 0; i < visit->rider.bookings_n; i++) {
        if (str_equal(visit->rider.bookings[i].check_in, visit->submission.intent.move.ticket)) {
            struct row row = reports_row(canvas, &visit->rider.bookings[i]);
            row.tag = (struct tag){0};
            row.line2 = say_room(canvas, &visit->rider.bookings[i]);
            column_rows(column, &row, 1);
        }
    }
}

/* Whoever wants a slip asks for it; then what becomes of it stands there. */
static bool can_print(const struct app *app)
{
    return submission_gives_slip(&app->visit.submission) && app->visit.submission.job == 0 &&
           app->printer != PRINTER_NONE;
}

static enum msg line_of(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    if (submission->state != SUBMISSION_ANSWERED || submission->job == 0) {
        return MSG_PRESENT_CLOSES;
    }
    switch (slip_state(app)) {
    case PRINTER_JOB_QUEUED:
    case PRINTER_JOB_SENDING:
        return MSG_PRINT_PRINTING;
    case PRINTER_JOB_CONFIRMED:
        return MSG_PRINT_PRINTED;
    case PRINTER_JOB_UNCONFIRMED:
        return MSG_PRINT_UNKNOWN;
    default:
        return MSG_CARD_NO_PAPER;
    }
}

static void body_after_scan(const struct canvas *canvas, struct column *column)
{
    body(canvas, column);
    if (can_print(canvas->app)) {
        struct row print = {.tap = {.id = "present.print", .action = {.kind = ACT_REPRINT}},
                            .icon = "print",
                            .title = T(canvas, MSG_PRESENT_PRINT)};
        column_rows(column, &print, 1);
    }
}

/* The holder or the next rider has tapped after a scan, and only the holder is checked in. */
static void ask_whose_card(struct canvas *canvas, struct box rest)
{
    enum msg line = line_of(canvas->app);
    struct button buttons[] = {
        {.tap = {.id = "present.next", .action = {.kind = ACT_PRESENT}},
         .label = T(canvas, MSG_PRESENT_NEXT)},
        {.tap = {.id = "present.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
         .label = T(canvas, MSG_PRESENT_MINE),
         .kind = BUTTON_FILLED}};
    struct page_hero hero = {
        .title = T(canvas, MSG_PRESENT_WHOSE),
        .line = T(canvas, line == MSG_PRESENT_CLOSES ? name_card(outcome(canvas->app)) : line),
        .icon = "info"};
    chrome_bottom(canvas, &rest, buttons, 2);
    chrome_outcome(canvas, rest, &hero, "list.present", body_after_scan);
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button buttons[2];
    size_t n = 0;
    if (can_print(app)) {
        buttons[n++] =
            (struct button){.tap = {.id = "present.print", .action = {.kind = ACT_REPRINT}},
                            .label = T(canvas, MSG_PRESENT_PRINT)};
    }
    buttons[n++] =
        (struct button){.tap = {.id = "present.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
                        .label = T(canvas, MSG_NAV_DONE),
                        .kind = BUTTON_FILLED};
    enum msg title = outcome(app);
    struct button bookings[2];
    int due = reports_find_check_ins(canvas, bookings, 2);
    if (due == 0 && follows_scan(app)) {
        ask_whose_card(canvas, rest);
        return;
    }
    if (app->visit.submission.intent.kind == OP_PRESENT && due > 0) {
        title = MSG_PRESENT_BOOKING_DUE;
        buttons[0] = due > 1 ? bookings[1] : buttons[n - 1];
        buttons[0].kind = BUTTON_OUTLINE;
        buttons[1] = bookings[0];
        n = 2;
    } else if (n == 2) {
        /* The page leaves by itself, and the home screen has its emergency button at the right. */
        const struct button print = buttons[0];
        buttons[0] = buttons[1];
        buttons[1] = print;
    }
    struct page_hero hero = {
        .title = T(canvas, title),
        .line = title == MSG_PRESENT_BOOKING_DUE
                    ? TF(canvas, MSG_PRESENT_SLIP_LINE, T(canvas, MSG_PRESENT_GO_REST),
                         T(canvas, outcome(app)))
                    : T(canvas, line_of(app)),
        .icon = title == MSG_PRESENT_BOOKING_DUE || title == MSG_PRESENT_FAILED ||
                        title == MSG_CARD_NOT_CHECKED_IN
                    ? "info"
                : title == MSG_PRESENT_SENDING ? "clock"
                                               : "check"};
    chrome_bottom(canvas, &rest, buttons, n);
    chrome_outcome(canvas, rest, &hero, "list.present",
                   app->visit.submission.intent.kind == OP_CHECK_IN ? body_booking : body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_PRESENT) {
        card_drop(app);
        rider_check_in(app, effects);
        return true;
    }
    if (action->kind == ACT_REPRINT) {
        submission_print(app, SLIP_FIRST, effects);
        return true;
    }
    return false;
}

const struct screen screen_present = {.name = "present", .view = view, .act = act};

/* ---- on paper ---- */

void present_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    struct row rows[SLIP_USES_MAX] = {
        {.title = TF(&canvas, MSG_PRESENT_DESK, station ? station->phone : "")},
        {.title = T(&canvas, MSG_PRESENT_LABOUR)},
        {.title = T(&canvas, MSG_PRESENT_UNION)}};
    size_t n = 3;
    n += warning_rows(&canvas, rows + n, 2);
    n += gift_rows(&canvas, rows + n, SLIP_USES_MAX - n);
    memset(out, 0, sizeof *out);
    out->station = station ? canvas_text(&canvas, station->name) : app->setup.station;
    out->title = T(&canvas, MSG_PRESENT_TODAY);
    for (size_t i = 0; i < n; i++) {
        bool has_line = rows[i].line && rows[i].line[0] != '\0';
        out->uses[i] = has_line ? TF(&canvas, MSG_PRESENT_SLIP_LINE, rows[i].title, rows[i].line)
                                : rows[i].title;
    }
    out->printed_at = slip_printed_at(&canvas);
}
