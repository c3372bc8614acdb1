/* What a phone number has open: kind and date, and the state of a report or repair. With a row's
 * position as its ref, the screen shows that row alone, with the ways on. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/more.h"
#include "kiosk/screens/forms/flow.h"

/* Returns NULL on the list. */
static const struct lookup_found *find_opened(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    int64_t index = 0;
    return str_to_int(app_location(app)->ref, 0, lookup->found_n - 1, &index)
               ? &lookup->found[index]
               : NULL;
}

static bool offers_code(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    const struct lookup_found *opened = find_opened(app);
    bool has_booking = false;
    for (const struct lookup_found *one = lookup->found; one < lookup->found + lookup->found_n;
         one++) {
        has_booking |=
            (opened == NULL || opened == one) && one->kind == TICKET_BOOKING && !one->is_called_off;
    }
    return has_booking && own_lookup_is_set_up(app) && app->link.state == LINK_ONLINE &&
           phone_is_mobile(lookup->own.typed.phone);
}

/* Whether the visitor has come here with the right code. */
static bool has_typed_code(const struct app *app)
{
    const struct own_lookup *own = &app->visit.lookup.own;
    return own->asked == OWN_ASK_TICKETS && strlen(own->typed.code) == PHONE_CODE_DIGITS;
}

static struct row help_row(const struct canvas *canvas)
{
    return (struct row){.tap = {.id = "tickets.call", .action = {.kind = ACT_CALL}},
                        .icon = "bell",
                        .title = T(canvas, MSG_NAV_CALL),
                        .line = T(canvas, MSG_TICKETS_HELP_LINE),
                        .end = ROW_CHEVRON};
}

/* A request's date is its time limit, which means nothing once it is done. */
static const char *say_date(const struct canvas *canvas, const struct lookup_found *found)
{
    if (found->at == 0 || (found->has_state && !request_is_open(found->state))) {
        return NULL;
    }
    return TF(canvas,
              found->kind == TICKET_REQUEST ? MSG_TICKETS_FOUND_DUE
              : found->is_waiting           ? MSG_TICKETS_FOUND_WAITING
                                            : MSG_TICKETS_FOUND_BOOKED,
              text_day(canvas->arena, canvas->lang, found->at));
}

static struct row make_row(const struct canvas *canvas, const struct lookup_found *found)
{
    struct text title = lookup_programme(canvas->app->setup.catalogue, found->kind,
                                         found->programme, &found->title);
    struct row row = {.icon = found->kind == TICKET_REQUEST ? "doc" : "calendar",
                      .title = programme_words(canvas, title),
                      .line = say_date(canvas, found)};
    if (found->is_called_off) {
        row.tag = (struct tag){.label = booking_say(canvas->lang, BOOKING_STATUS_CALLED_OFF),
                               .icon = "alert",
                               .tone = TONE_RED};
    } else if (found->was_at != 0) {
        row.tag =
            (struct tag){.label = T(canvas, MSG_EVENT_MOVED), .icon = "alert", .tone = TONE_YELLOW};
    } else if (found->has_state) {
        bool is_open = request_is_open(found->state);
        row.tag = (struct tag){.label = request_say(canvas->lang,
                                                    &(struct request_status){.state = found->state},
                                                    TOLD_LIST),
                               .icon = is_open ? "clock" : "check",
                               .tone = is_open ? TONE_BLUE : TONE_GOOD};
    }
    return row;
}

static void body_row(const struct canvas *canvas, struct column *column)
{
    struct row row = make_row(canvas, canvas->subject), ways[2];
    bool has_code = offers_code(canvas->app), can_call = call_is_offered(canvas->app);
    size_t n = 0;
    column_title(column, T(canvas, MSG_TICKETS_FOUND_WAYS), NULL);
    column_rows(column, &row, 1);
    column_banner(column, &(struct banner){TONE_BLUE, "scan", T(canvas, MSG_TICKETS_FOUND_SCAN),
                                           T(canvas, MSG_TICKETS_FOUND_SCAN_LINE)});
    if (!(has_code && has_typed_code(canvas->app))) {
        column_banner(column, &(struct banner){
                                  TONE_BLUE, has_code ? "sms" : "phone",
                                  T(canvas, has_code ? MSG_OWN_LOST : MSG_TICKETS_LOST),
                                  T(canvas, has_code ? MSG_OWN_LOST_LINE : MSG_TICKETS_LOST_LINE)});
    }
    if (has_code && can_call) {
        ways[n++] = help_row(canvas);
    } else if (!can_call && desk_phone(canvas->app).number[0] != '\0') {
        struct desk_phone phone = desk_phone(canvas->app);
        ways[n++] = (struct row){.icon = "phone",
                                 .title = phone.number,
                                 .line = desk_phone_words(canvas, &phone, MSG_SLIP_PHONE)};
    }
    if (has_code || can_call) { /* Otherwise it is the main button. */
        ways[n++] = (struct row){
            .tap = {.id = "tickets.number", .action = {ACT_GO, SCREEN_TICKET_NUMBER, ""}},
            .icon = "keyboard",
            .title = T(canvas, MSG_TICKETS_NUMBER),
            .line = T(canvas, MSG_TICKETS_NUMBER_WHERE),
            .end = ROW_CHEVRON};
    }
    if (n > 0) {
        column_rows(column, ways, n);
    }
}

static void body_list(const struct canvas *canvas, struct column *column)
{
    const struct lookup *lookup = &canvas->app->visit.lookup;
    struct row *rows = arena_array(canvas->arena, LOOKUP_FOUND_MAX, sizeof *rows);
    for (int i = 0; i < lookup->found_n; i++) {
        const char *ref = arena_printf(canvas->arena, "%d", i);
        rows[i] = make_row(canvas, &lookup->found[i]);
        rows[i].tap = (struct tap){.id = arena_printf(canvas->arena, "tickets.found.%d", i),
                                   .action = {ACT_GO, SCREEN_TICKET_LIST, ref}};
        rows[i].end = ROW_CHEVRON;
    }
    bool has_code = offers_code(canvas->app);
    column_title(column, T(canvas, MSG_TICKETS_PHONE_FOUND),
                 has_code || lookup->found_n == 0 ? NULL : T(canvas, MSG_TICKET_NEEDS_SLIP));
    if (lookup->found_n == 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_TICKETS_PHONE_NONE),
                                               T(canvas, MSG_TICKETS_PHONE_OTHERS)});
    } else {
        column_rows(column, rows, (size_t)lookup->found_n);
        more_put_note(canvas, column, MSG_LIST_FOUND_MORE, lookup->found_more);
    }
    if (lookup->found_n > 0 && !(has_code && has_typed_code(canvas->app))) {
        column_banner(column, &(struct banner){
                                  TONE_BLUE, has_code ? "sms" : "print",
                                  T(canvas, has_code ? MSG_OWN_LOST : MSG_TICKETS_LOST),
                                  T(canvas, has_code ? MSG_OWN_LOST_LINE : MSG_TICKETS_LOST_LINE)});
    }
    if ((lookup->found_n == 0 || has_code) && call_is_offered(canvas->app)) {
        struct row help = help_row(canvas); /* In the other cases it is the main button. */
        column_rows(column, &help, 1);
    }
}

static void view_list(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button way = {
        .tap = {.id = "tickets.number", .action = {ACT_GO, SCREEN_TICKET_NUMBER, ""}},
        .label = T(canvas, MSG_TICKETS_NUMBER),
        .icon = "keyboard",
        .kind = BUTTON_FILLED,
    };
    if (offers_code(app)) {
        way = (struct button){
            .tap = {.id = "tickets.own", .action = {.kind = ACT_NEXT}},
            .label = T(canvas, has_typed_code(app) ? MSG_OWN_GO_CONFIRMED : MSG_OWN_GO),
            .icon = has_typed_code(app) ? "calendar" : "sms",
            .kind = BUTTON_FILLED};
    } else if (app->visit.lookup.found_n > 0 && call_is_offered(app)) {
        way = (struct button){.tap = help_row(canvas).tap,
                              .label = T(canvas, MSG_NAV_CALL),
                              .icon = "bell",
                              .kind = BUTTON_FILLED};
    }
    chrome_bottom(canvas, &rest, &way, 1);
    canvas->subject = find_opened(app);
    chrome_column(canvas, rest, "list.found", T(canvas, MSG_TICKETS_PHONE_FOUND),
                  canvas->subject != NULL ? body_row : body_list);
}

static bool act_list(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind != ACT_NEXT) {
        return false;
    }
    if (has_typed_code(app)) {
        app_go(app, SCREEN_OWN_CODE, "");
        own_lookup_ask(app, OWN_ASK_BOOKINGS, effects);
    } else {
        app_go(app, SCREEN_OWN_PHONE, "");
    }
    return true;
}

const struct screen screen_ticket_list = {
    .name = "ticket_list", .load = own_lookup_load, .view = view_list, .act = act_list};
