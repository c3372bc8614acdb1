/* 我报的事: the requests that were made with the scanned card, and how far each has got. */
#include "kiosk/screens/riders/riders.h"

#include "core/i18n/booking_words.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/card.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/layout/more.h"

enum { HAS_ASKED = 1 }; /* the location's arg */

struct row reports_row(const struct canvas *canvas, const struct rider_report *report)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, report->programme);
    const struct field *field =
        kind ? request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN) : NULL;
    const struct option *what = field ? field_find_option(field, report->what) : NULL;
    const char *parts[2];
    size_t n = 0;
    if (what) {
        parts[n++] = canvas_text(canvas, what->name);
    }
    if (report->at != 0) {
        parts[n++] = text_date(canvas->arena, canvas->lang, report->at);
    }
    struct text title =
        lookup_programme(app->setup.catalogue, TICKET_REQUEST, report->programme, &report->title);
    return (struct row){.icon = kind ? kind->icon : "ticket",
                        .title = programme_words(canvas, title),
                        .line = text_join(canvas->arena, canvas->lang, parts, n),
                        .tag = {.label = request_say(canvas->lang, &report->status, TOLD_LIST),
                                .tone = request_is_completed(report->status.state)  ? TONE_GOOD
                                        : request_is_given_up(report->status.state) ? TONE_GREY
                                                                                    : TONE_BLUE}};
}

static struct row booking_row(const struct canvas *canvas, const struct card_booking *booking)
{
    const struct app_setup *setup = &canvas->app->setup;
    const struct series *series = catalogue_find_bookable(setup->catalogue, booking->programme);
    struct text title =
        lookup_programme(setup->catalogue, TICKET_BOOKING, booking->programme, &booking->title);
    return (struct row){
        .icon = series != NULL ? series->icon : "ticket",
        .title = programme_words(canvas, title),
        .line = text_moment(canvas->arena, canvas->lang, booking->at, setup->now),
        .tag = {.label = booking_say(canvas->lang, booking->status),
                .tone = booking->status == BOOKING_STATUS_BOOKED ? TONE_GOOD : TONE_YELLOW}};
}

size_t reports_list(const struct canvas *canvas, enum card_list list, struct row *rows, size_t max)
{
    const struct rider *rider = &canvas->app->visit.rider;
    size_t n = rider->bookings_n;
    for (size_t i = 0; i < n && i < max; i++) {
        rows[i] = booking_row(canvas, &rider->bookings[i]);
    }
    for (size_t i = 0; i < rider->reports_n; i++) {
        enum request_state state = rider->reports[i].status.state;
        if (list == CARD_LIST_OPEN && (request_is_completed(state) || request_is_given_up(state))) {
            continue;
        }
        if (n < max) {
            rows[n] = reports_row(canvas, &rider->reports[i]);
        }
        n++;
    }
    return n;
}

static struct banner without_reports(const struct canvas *canvas)
{
    const struct rider *rider = &canvas->app->visit.rider;
    if (rider->has_answer) {
        return (struct banner){TONE_BLUE, "info", T(canvas, MSG_REPORTS_NONE),
                               T(canvas, MSG_REPORTS_NONE_LINE)};
    }
    if (rider->ask_id != 0 && canvas->app->link.state == LINK_ONLINE) {
        return (struct banner){TONE_BLUE, "clock", T(canvas, MSG_TICKETS_LOOKING), NULL};
    }
    return (struct banner){TONE_YELLOW, "wifioff", T(canvas, MSG_REPORTS_OFFLINE), NULL};
}

/* Every unconfirmed card gets this row, so it does not tell whether the number has had a card. */
static void put_confirmation(const struct canvas *canvas, struct column *column)
{
    bool has_codes = own_lookup_is_set_up(canvas->app);
    struct action by_code = {ACT_GO, SCREEN_OWN_PHONE, own_ask_word(OWN_ASK_CARD)};
    struct row row = {.tap = {.id = "reports.former",
                              .action = has_codes ? by_code : (struct action){.kind = ACT_CALL}},
                      .icon = has_codes ? "sms" : "bell",
                      .title = T(canvas, MSG_REPORTS_FORMER),
                      .line =
                          T(canvas, has_codes ? MSG_REPORTS_FORMER_CODE : MSG_REPORTS_FORMER_STAFF),
                      .end = ROW_CHEVRON};
    if (canvas->app->visit.rider.can_confirm && (has_codes || call_is_offered(canvas->app))) {
        column_rows(column, &row, 1);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct rider *rider = &canvas->app->visit.rider;
    enum { ROWS_MAX = RIDER_REPORTS_MAX + CARD_BOOKINGS_MAX };
    struct row *rows = arena_array(canvas->arena, ROWS_MAX, sizeof *rows);
    size_t n = reports_list(canvas, CARD_LIST_ALL, rows, ROWS_MAX);
    column_title(column, T(canvas, rider->parts != 0 ? MSG_CARD_ERRANDS : MSG_REPORTS_TITLE),
                 rider->accepted > 0 ? TF(canvas, MSG_PRESENT_ACCEPTED, TN(canvas, rider->accepted))
                 : rider->is_confirmed ? T(canvas, MSG_REPORTS_CONFIRMED)
                                       : NULL);
    column_content(column);
    if (n > 0) {
        column_rows(column, rows, n);
        more_put_note(canvas, column, MSG_LIST_FOUND_MORE, rider->reports_more);
    } else {
        struct banner banner = without_reports(canvas);
        column_banner(column, &banner);
    }
    put_confirmation(canvas, column);
    if (rider->parts != 0) {
        struct row end = {.tap = {.id = "card.end", .action = {ACT_GO, SCREEN_CARD_END, ""}},
                          .icon = "close",
                          .title = T(canvas, MSG_CARD_END),
                          .line = T(canvas, MSG_CARD_END_WHEN),
                          .end = ROW_CHEVRON};
        column_rows(column, &end, 1);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    (void)app;
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.reports", T(canvas, MSG_REPORTS_TITLE), body);
}

/* The hub is asked once each time the page is opened, as soon as it can be reached. */
static void follow(struct app *app, struct effects *effects)
{
    if (app_location(app)->arg != HAS_ASKED &&
        (app->link.state == LINK_ONLINE || app->link.state == LINK_NONE)) {
        app_location_mutable(app)->arg = HAS_ASKED;
        rider_ask_reports(app, effects);
        app->is_stale = true;
    }
}

const struct screen screen_reports = {
    .name = "reports", .load = own_lookup_load, .view = view, .follow = follow};
