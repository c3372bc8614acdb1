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

/* What a form promises by its time limit. The hub does not tell the urgency, so a promise counts
 * only if every urgency makes it. A reply is the least that any form promises. */
static enum msg find_promise(const struct app *app, const struct lookup_found *found)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, found->programme);
    if (kind == NULL) {
        return MSG_TICKETS_FOUND_DUE;
    }
    bool is_work = kind->is_joinable || kind->is_on_the_way, is_visit = false;
    for (size_t i = 0; i < kind->fields_len; i++) {
        is_work |= kind->fields[i].kind == FIELD_PLACE && kind->fields[i].place == PLACE_DOOR;
    }
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        const struct urgency *urgency = &kind->urgencies[i];
        if (urgency->days_after_contact > 0 || !(urgency->is_arrival || is_work)) {
            return MSG_TICKETS_FOUND_DUE;
        }
        is_visit |= urgency->is_arrival;
    }
    return is_visit ? MSG_TICKETS_FOUND_VISIT_BY : MSG_TICKETS_FOUND_DONE_BY;
}

/* A request's date is its time limit, which means nothing once the promise is kept. */
static const char *say_date(const struct canvas *canvas, const struct lookup_found *found)
{
    enum msg words = found->is_waiting ? MSG_TICKETS_FOUND_WAITING : MSG_TICKETS_FOUND_BOOKED;
    if (found->kind == TICKET_REQUEST) {
        words = find_promise(canvas->app, found);
        bool has_come = words == MSG_TICKETS_FOUND_VISIT_BY && found->state == REQUEST_WORKING;
        if (found->has_state && (has_come || !request_is_open(found->state))) {
            return NULL;
        }
        if (day_of_instant(found->at) < day_of_instant(canvas->app->setup.now)) {
            words = MSG_TICKETS_FOUND_WAS_DUE;
        }
    }
    return found->at != 0 ? TF(canvas, words, text_day(canvas->arena, canvas->lang, found->at))
                          : NULL;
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
    const struct lookup_found *found = canvas->subject;
    struct row row = make_row(canvas, found);
    bool has_code = offers_code(canvas->app), can_call = call_is_offered(canvas->app);
    column_title_tag(column, row.title, row.line, row.tag.label != NULL ? &row.tag : NULL);
    if (!(has_code && has_typed_code(canvas->app))) {
        enum msg limit = found->kind == TICKET_REQUEST ? MSG_TICKETS_FOUND_NO_REPLY
                                                       : MSG_TICKETS_FOUND_NO_CHANGE;
        enum msg way = has_code ? MSG_TICKETS_FOUND_BY_CODE : MSG_TICKETS_FOUND_BY_STAFF;
        column_banner(column, &(struct banner){TONE_BLUE, "lock", T(canvas, limit),
                                               TF(canvas, MSG_TICKETS_FOUND_WHY, T(canvas, way))});
    }
    struct desk_phone phone = desk_phone(canvas->app);
    if (has_code && can_call) { /* Without a code, the call is the main button. */
        struct row help = help_row(canvas);
        column_rows(column, &help, 1);
    } else if (!can_call && phone.number[0] != '\0') {
        struct row ring = {.icon = "phone",
                           .title = phone.number,
                           .line = desk_phone_words(canvas, &phone, MSG_SLIP_PHONE)};
        column_rows(column, &ring, 1);
    }
}

/* What she most likely wants from staff. `opened` is NULL on the list. */
static enum msg label_call(const struct lookup_found *opened)
{
    if (opened == NULL || opened->is_called_off) {
        return MSG_NAV_CALL;
    }
    if (opened->kind == TICKET_BOOKING) {
        return MSG_TICKETS_FOUND_ASK_CHANGE;
    }
    return opened->has_state && request_is_completed(opened->state) ? MSG_TICKETS_FOUND_ASK_RATING
                                                                    : MSG_TICKETS_FOUND_ASK_REPLY;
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
                 lookup->found_n == 0 ? NULL : T(canvas, MSG_TICKETS_FOUND_UNLISTED));
    if (lookup->found_n == 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "info", T(canvas, MSG_TICKETS_PHONE_NONE),
                                               T(canvas, MSG_TICKETS_PHONE_OTHERS)});
    } else {
        column_rows(column, rows, (size_t)lookup->found_n);
        more_put_note(canvas, column, MSG_LIST_FOUND_MORE, lookup->found_more);
    }
    if (has_code && !has_typed_code(canvas->app)) {
        column_banner(column, &(struct banner){TONE_BLUE, "sms", T(canvas, MSG_OWN_LOST),
                                               T(canvas, MSG_OWN_LOST_LINE)});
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
                              .label = T(canvas, label_call(find_opened(app))),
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
