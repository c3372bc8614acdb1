/* The screen 我报的事 ("my reports"). It lists the requests and bookings that were made with the
 * visitor's scanned card, and the state of each. */
#include "kiosk/screens/riders/riders.h"

#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/visits.h"
#include "features/riders/amenity.h"
#include "kiosk/app/card.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/layout/more.h"
#include "kiosk/layout/ticket_tone.h"

/* The screen's location has this `arg` once the hub has been asked for the card's tickets. */
constexpr int HAS_ASKED = 1;

static const char *say(const struct canvas *canvas, const struct lookup_words *words)
{
    return words->zh[0] != '\0' ? canvas_text(canvas, (struct text){words->zh, words->en})
                                : nullptr;
}

struct row reports_row(const struct canvas *canvas, const struct card_errand *errand)
{
    const struct app_setup *setup = &canvas->app->setup;
    bool is_request = errand->kind == TICKET_REQUEST;
    const struct request_kind *kind =
        is_request ? catalogue_find_request(setup->catalogue, errand->programme) : nullptr;
    const struct series *series = catalogue_find_bookable(setup->catalogue, errand->programme);
    const struct field *field =
        kind ? request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN) : nullptr;
    const struct option *what = field ? field_find_option(field, errand->what) : nullptr;
    const struct amenity *amenity =
        str_starts(errand->what, AMENITY_SPOT)
            ? catalogue_find_amenity(setup->catalogue, errand->what + sizeof AMENITY_SPOT - 1)
            : nullptr;
    const char *parts[2];
    size_t n = 0;
    if (what) {
        parts[n++] = canvas_text(canvas, what->name);
    } else if (amenity != nullptr) {
        parts[n++] = canvas_text(canvas, amenity->name);
    }
    if (say(canvas, &errand->time) != nullptr) {
        parts[n++] = say(canvas, &errand->time);
    } else if (errand->at != 0) {
        parts[n++] = is_request ? TF(canvas, MSG_REPORTS_FILED,
                                     text_date(canvas->arena, canvas->lang, errand->at))
                                : text_moment(canvas->arena, canvas->lang, errand->at, setup->now);
    }
    struct text title =
        lookup_programme(setup->catalogue, errand->kind, errand->programme, &errand->title);
    const char *icon = series != nullptr ? series->icon : "ticket";
    return (struct row){.icon = kind != nullptr ? kind->icon : icon,
                        .title = programme_words(canvas, title),
                        .line = text_join(canvas->arena, canvas->lang, parts, n),
                        .line2 = say(canvas, &errand->note),
                        .tag = {.label = say(canvas, &errand->state),
                                .tone = tone_of_ticket((enum ticket_tone)errand->tone)}};
}

static instant find_rank(const struct card_errand *errand)
{
    if (errand->needs == CARD_NEEDS_READING) {
        return 0;
    }
    if (!errand->is_open) {
        return INT64_MAX;
    }
    return errand->next_at != 0 ? errand->next_at : INT64_MAX - 1;
}

constexpr int ROWS_MAX = RIDER_REPORTS_MAX + CARD_BOOKINGS_MAX;

static size_t sort_errands(const struct rider *rider, enum card_list list,
                           const struct card_errand *sorted[ROWS_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < rider->bookings_n + rider->reports_n; i++) {
        const struct card_errand *errand =
            i < rider->bookings_n ? &rider->bookings[i] : &rider->reports[i - rider->bookings_n];
        if (list == CARD_LIST_ALL || errand->is_open || errand->needs != CARD_NEEDS_NOTHING) {
            size_t at = n++;
            for (; at > 0 && find_rank(sorted[at - 1]) > find_rank(errand); at--) {
                sorted[at] = sorted[at - 1];
            }
            sorted[at] = errand;
        }
    }
    return n;
}

size_t reports_list(const struct canvas *canvas, enum card_list list, struct row *rows, size_t max)
{
    const struct card_errand *sorted[ROWS_MAX];
    size_t n = sort_errands(&canvas->app->visit.rider, list, sorted);
    for (size_t i = 0; i < n && i < max; i++) {
        rows[i] = reports_row(canvas, sorted[i]);
    }
    return n;
}

int64_t reports_count_open(const struct canvas *canvas)
{
    return (int64_t)reports_list(canvas, CARD_LIST_OPEN, nullptr, 0) +
           canvas->app->visit.rider.next_open;
}

bool reports_find_need(const struct canvas *canvas, struct button *out)
{
    const struct rider *rider = &canvas->app->visit.rider;
    enum card_need most = CARD_NEEDS_NOTHING;
    for (size_t i = 0; i < rider->reports_n; i++) {
        most = rider->reports[i].needs > most ? rider->reports[i].needs : most;
    }
    *out = (struct button){
        .tap = {.id = "card.needed", .action = {ACT_GO, SCREEN_REPORTS, ""}},
        .label = T(canvas, most == CARD_NEEDS_READING ? MSG_CARD_HAS_REPLY : MSG_CARD_TO_CONFIRM),
        .icon = "bell",
        .kind = BUTTON_FILLED};
    return most != CARD_NEEDS_NOTHING;
}

bool reports_are_out_of_reach(const struct app *app)
{
    return app->visit.rider.parts != 0 && !app->visit.rider.has_answer &&
           app->link.state == LINK_OFFLINE;
}

bool reports_has_booked(const struct app *app)
{
    const struct rider *rider = &app->visit.rider;
    bool has_booked = false;
    for (size_t i = 0; app->visit.draft.card.is_used && i < rider->bookings_n; i++) {
        has_booked = has_booked || str_equal(rider->bookings[i].session, app->visit.draft.ref);
    }
    return has_booked;
}

int reports_find_check_ins(const struct canvas *canvas, struct button *out, int max)
{
    const struct app *app = canvas->app;
    int n = 0;
    for (size_t i = 0; i < app->visit.rider.bookings_n && n < max; i++) {
        const struct card_errand *booking = &app->visit.rider.bookings[i];
        const struct series *series =
            catalogue_find_bookable(app->setup.catalogue, booking->programme);
        if (booking->check_in[0] != '\0' && series != nullptr && !app->link.is_refused &&
            catalogue_is_for(series->station, app->setup.station)) {
            out[n] = (struct button){
                .tap = {.id = n == 0 ? "card.check_in"
                                     : arena_printf(canvas->arena, "card.check_in.%d", n),
                        .action = {ACT_ARRIVED, (int64_t)i, nullptr}},
                .label = TF(canvas, MSG_CARD_CHECK_IN, text_clock(canvas->arena, booking->at)),
                .line = canvas_text(canvas, series->shown),
                .icon = "check",
                .kind = BUTTON_FILLED};
            n++;
        }
    }
    /* With several buttons, the event's name replaces the time as the label. The name must stay
     * visible because two events may begin at the same time, and a narrow button drops its second
     * line. */
    for (int i = 0; n > 1 && i < n; i++) {
        out[i].label = TF(canvas, MSG_CARD_CHECK_IN_FOR, out[i].line);
        out[i].line =
            text_clock(canvas->arena, app->visit.rider.bookings[out[i].tap.action.arg].at);
        out[i].icon = nullptr;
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
        return (struct banner){TONE_BLUE, "clock", T(canvas, MSG_TICKETS_LOOKING), nullptr};
    }
    return (struct banner){TONE_YELLOW, "wifioff", T(canvas, MSG_REPORTS_OFFLINE),
                           T(canvas, MSG_REPORTS_OFFLINE_LINE)};
}

/* Adds the row with which a visitor recovers the requests made with an earlier card. It is shown
 * for every card whose phone number is unconfirmed, so that it does not reveal whether that phone
 * number had a card before. */
static void put_confirmation(const struct canvas *canvas, struct column *column)
{
    /* An SMS code proves only a phone number, not who the person is. So it is offered only for the
     * plain cards of old releases (`parts` is 0); other card holders have to call staff. */
    bool has_codes = own_lookup_is_set_up(canvas->app) && canvas->app->visit.rider.parts == 0;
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

static void put_card_rows(struct column *column, [[maybe_unused]] const void *unused)
{
    const struct canvas *canvas = column->canvas;
    const struct row missing = {
        .tap = {.id = "reports.missing", .action = {ACT_GO, SCREEN_TICKETS, ""}},
        .icon = "ticket",
        .title = T(canvas, MSG_REPORTS_MISSING),
        .line = T(canvas, MSG_REPORTS_MISSING_LINE),
        .end = ROW_CHEVRON};
    if (canvas->app->visit.rider.has_answer) {
        column_rows(column, &missing, 1);
    }
    put_confirmation(canvas, column);
    if (canvas->app->visit.rider.parts != 0) {
        struct row end = {.tap = {.id = "card.end", .action = {ACT_GO, SCREEN_CARD_END, ""}},
                          .icon = "close",
                          .title = T(canvas, MSG_CARD_END),
                          .line = T(canvas, MSG_CARD_END_WHEN),
                          .end = ROW_CHEVRON};
        column_rows(column, &end, 1);
    }
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct rider *rider = &canvas->app->visit.rider;
    struct row *rows = arena_array(canvas->arena, ROWS_MAX, sizeof *rows);
    size_t n = reports_list(canvas, CARD_LIST_ALL, rows, ROWS_MAX);
    const char *line = rider->is_confirmed ? T(canvas, MSG_REPORTS_CONFIRMED) : nullptr;
    if (rider->accepted > 0) {
        line = TF(canvas, MSG_PRESENT_ACCEPTED, TN(canvas, rider->accepted));
    }
    column_title(column, T(canvas, rider->parts != 0 ? MSG_CARD_ERRANDS : MSG_REPORTS_TITLE), line);
    column_content(column);
    struct list_page page = {rider->page, rider->next};
    more_put_previous(canvas, column, page);
    if (n > 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "ticket", nullptr,
                                               T(canvas, MSG_REPORTS_USE_SLIP)});
        column_rows(column, rows, n);
        more_put_next(canvas, column, page);
        more_put_note(canvas, column, MSG_LIST_FOUND_MORE, page.more > 0 ? 0 : rider->reports_more);
    } else if (page.index == 0 || !rider->has_answer) {
        struct banner banner = without_reports(canvas);
        column_banner(column, &banner);
    }
    const char *lines[] = {T(canvas, MSG_REPORTS_LEFT_OFF), T(canvas, MSG_PRESENT_NOT_KEPT)};
    column_points(
        column,
        &(struct points){.lines = lines, .n = canvas->app->visit.visitor == VISITOR_RIDER ? 2 : 1});
    column_group(column, put_card_rows, nullptr);
}

/* Returns the ticket's date for the printed list. It never says "today", because paper may be read
 * on another day. */
static const char *say_on_paper(const struct canvas *canvas, const struct card_errand *errand)
{
    struct arena *arena = canvas->arena;
    const char *when = arena_printf(arena, "%s %s", text_day(arena, canvas->lang, errand->next_at),
                                    text_clock(arena, errand->next_at));
    if (errand->kind == TICKET_BOOKING) {
        return when;
    }
    return errand->is_visit
               ? TF(canvas, MSG_STAFF_AT_DOOR, when)
               : TF(canvas, MSG_REPORTS_FILED, text_date(arena, canvas->lang, errand->at));
}

/* Fills in the printed list of the card's open tickets, and returns false if there are none. The
 * list has no QR codes, short codes or ticket numbers, because it may be left lying about. */
static bool fill_slip(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas *canvas =
        &(struct canvas){.app = app, .arena = arena, .lang = app->visit.lang};
    const struct rider *rider = &app->visit.rider;
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    const struct card_errand *sorted[ROWS_MAX];
    size_t n = sort_errands(rider, CARD_LIST_OPEN, sorted);
    *out =
        (struct slip_data){.station = station != nullptr ? canvas_text(canvas, station->name) : "",
                           .title = T(canvas, MSG_CARD_ERRANDS),
                           .phone = {T(canvas, MSG_SLIP_PHONE), slip_phone_words(canvas)},
                           .uses_title = rider->next_open > 0 ? TF(canvas, MSG_LIST_FOUND_MORE,
                                                                   TN(canvas, rider->next_open))
                                                              : nullptr,
                           .printed_at = slip_printed_at(canvas),
                           .has_answers_first = true};
    for (size_t i = 0; i < n; i++) {
        struct row row = reports_row(canvas, sorted[i]);
        out->asked[i] = (struct slip_field){
            row.tag.label != nullptr ? arena_printf(arena, "%s · %s", row.title, row.tag.label)
                                     : row.title,
            say_on_paper(canvas, sorted[i])};
    }
    return n > 0;
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button buttons[2];
    size_t n = (size_t)reports_find_check_ins(canvas, buttons, 2);
    if (n < 2 && app->printer != PRINTER_NONE &&
        reports_list(canvas, CARD_LIST_OPEN, nullptr, 0) > 0) {
        buttons[n] = print_page_button(canvas, "reports.print", MSG_CARD_LINK_PRINT_LIST);
        buttons[n++].kind = BUTTON_OUTLINE;
    }
    chrome_bottom(canvas, &rest, buttons, n);
    chrome_column(canvas, rest, "list.reports", T(canvas, MSG_REPORTS_TITLE), body);
}

/* Asks the hub for the scanned card's tickets once each time the screen is opened. If the kiosk is
 * offline, the query waits until the hub can be reached. */
static void follow(struct app *app, struct effects *effects)
{
    if (app_location(app)->arg != HAS_ASKED &&
        (app->link.state == LINK_ONLINE || app->link.state == LINK_NONE)) {
        app_location_mutable(app)->arg = HAS_ASKED;
        rider_ask_reports(app, effects);
        app->is_stale = true;
    }
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_SHOW) {
        app_location_mutable(app)->page = 0;
        app_drop_page_slip(app, effects);
        rider_turn_page(app, action->arg, effects);
    } else if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
    }
    return action->kind == ACT_SHOW || action->kind == ACT_REPRINT;
}

const struct screen screen_reports = {.name = "reports",
                                      .load = own_lookup_load,
                                      .prints = fill_slip,
                                      .view = view,
                                      .act = act,
                                      .follow = follow};
