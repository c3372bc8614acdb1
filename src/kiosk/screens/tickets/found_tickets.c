/* What a phone number has open: kind and date, an event's public hours and place, and the state of
 * a report or repair. With a row's position as its ref, the screen shows that row alone, with the
 * ways on. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/own_lookup.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/layout/more.h"
#include "kiosk/screens/booking/no_slip.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/tickets/slip_facts.h"

/* Returns NULL on the list. */
static const struct lookup_found *find_opened(const struct app *app)
{
    const struct lookup *lookup = &app->visit.lookup;
    int64_t index = 0;
    return str_to_int(app_location(app)->ref, 0, lookup->found_n - 1, &index)
               ? &lookup->found[index]
               : NULL;
}

struct found_session {
    char id[CONTENT_ID_SIZE];
    struct session_plan plan;
};

/* Finds the session of this station's event that a booking is for. A room has none, because its
 * hours are the visitor's own. `found` may be NULL. */
static bool find_session(const struct app *app, const struct lookup_found *found,
                         struct found_session *out)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    if (found == NULL || found->kind != TICKET_BOOKING || found->is_called_off) {
        return false;
    }
    const struct series *series = catalogue_find_series(catalogue, found->programme);
    if (series == NULL || series->is_room || series->is_confidential ||
        !catalogue_is_for(series->station, app->setup.station)) {
        return false;
    }
    day_number day = day_of_instant(found->at);
    struct session_walk walk = timetable_walk(catalogue, series, day - 1, day);
    while (timetable_next(&walk)) {
        if (!walk.plan.is_withdrawn && walk.plan.starts_at <= found->at &&
            found->at < walk.plan.ends_at) {
            session_id_make(series->id, walk.ref.day, walk.ref.start_s, out->id);
            out->plan = walk.plan;
            return true;
        }
    }
    return false;
}

static const char *say_hours(const struct canvas *canvas, const struct session_plan *plan)
{
    return arena_printf(canvas->arena, "%s %s",
                        text_day(canvas->arena, canvas->lang, plan->starts_at),
                        text_span(canvas->arena, plan->starts_at, plan->ends_at));
}

static bool can_check_in(const struct app *app, const struct lookup_found *found)
{
    struct found_session session;
    return find_session(app, found, &session) && !found->is_waiting &&
           no_slip_is_in_time(app, session.id);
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
    struct found_session session;
    if (find_session(canvas->app, found, &session)) {
        return TF(canvas, words, say_hours(canvas, &session.plan));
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

static void put_session(const struct canvas *canvas, struct column *column,
                        const struct session_plan *plan)
{
    struct fact facts[] = {
        {"calendar", T(canvas, MSG_FIELD_WHEN), .value = say_hours(canvas, plan)},
        {"pin", T(canvas, MSG_FIELD_WHERE), .value = canvas_text(canvas, plan->where)}};
    column_facts(column, FACTS_BESIDE, facts, text_is_empty(plan->where) ? 1 : 2);
    if (plan->series->bookable.turn_s > 0) {
        column_banner(
            column, &(struct banner){TONE_BLUE, "clock", NULL, T(canvas, MSG_TICKETS_FOUND_TURNS)});
    }
}

static void put_print(const struct canvas *canvas, struct column *column)
{
    struct button print = print_page_button(canvas, "tickets.print", MSG_PLAN_PRINT);
    print.kind = BUTTON_OUTLINE;
    print.size = BUTTON_INLINE;
    if (canvas->app->printer != PRINTER_NONE) {
        column_space(column);
        column_put(column, widget_button, &print);
    }
}

static void body_row(const struct canvas *canvas, struct column *column)
{
    const struct lookup_found *found = canvas->subject;
    struct row row = make_row(canvas, found);
    bool has_code = offers_code(canvas->app), can_call = call_is_offered(canvas->app);
    bool is_request = found->kind == TICKET_REQUEST, checks_in = can_check_in(canvas->app, found);
    struct found_session session;
    bool has_session = find_session(canvas->app, found, &session);
    if (has_session) {
        row.line = found->is_waiting ? booking_say(canvas->lang, BOOKING_STATUS_WAITING) : NULL;
    }
    column_title_tag(column, row.title, row.line, row.tag.label != NULL ? &row.tag : NULL);
    if (has_session) {
        put_session(canvas, column, &session.plan);
    }
    if (has_session && !checks_in) {
        put_print(canvas, column);
    }
    if (checks_in) {
        column_banner(column, &(struct banner){TONE_BLUE, "scan", T(canvas, MSG_ARRIVE_OPEN),
                                               T(canvas, MSG_ARRIVE_HOW)});
    } else if (!(has_code && has_typed_code(canvas->app))) {
        enum msg limit = is_request ? MSG_TICKETS_FOUND_NO_REPLY : MSG_TICKETS_FOUND_NO_CHANGE;
        enum msg how = is_request ? MSG_TICKETS_FOUND_WHY : MSG_TICKETS_FOUND_CHANGE_HOW;
        enum msg way = has_code ? MSG_TICKETS_FOUND_BY_CODE : MSG_TICKETS_FOUND_BY_STAFF;
        column_banner(column, &(struct banner){TONE_BLUE, is_request ? "lock" : "info",
                                               T(canvas, limit), TF(canvas, how, T(canvas, way))});
    }
    struct desk_phone phone = desk_phone(canvas->app);
    if (has_code && can_call && !checks_in) { /* Without a code, the call is the main button. */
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
    if (can_check_in(app, find_opened(app))) {
        (void)no_slip_make_button(canvas, &way);
    }
    chrome_bottom(canvas, &rest, &way, 1);
    canvas->subject = find_opened(app);
    chrome_column(canvas, rest, "list.found", T(canvas, MSG_TICKETS_PHONE_FOUND),
                  canvas->subject != NULL ? body_row : body_list);
}

/* The reminder has only public facts, and neither number nor code. */
static bool print_reminder(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct lookup_found *found = find_opened(app);
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    struct found_session session;
    if (station == NULL || !find_session(app, found, &session)) {
        return false;
    }
    const struct session_plan *plan = &session.plan;
    *out = (struct slip_data){
        .station = slip_place_words(arena, canvas.lang, station->name),
        .title = canvas_text(&canvas, plan->series->name),
        .when = {T(&canvas, MSG_FIELD_WHEN), say_hours(&canvas, plan)},
        .remark = found->is_waiting ? booking_say(canvas.lang, BOOKING_STATUS_WAITING)
                  : plan->series->bookable.turn_s > 0 ? T(&canvas, MSG_TICKETS_FOUND_TURNS)
                                                      : NULL,
        .phone = {T(&canvas, MSG_SLIP_PHONE), slip_phone_words(&canvas)},
        .uses_title = T(&canvas, MSG_TICKETS_FOUND_REMINDER),
        .printed_at = slip_printed_at(&canvas)};
    struct facts known = plan->series->facts;
    known.where = plan->where;
    known.who = (struct text){0};
    const struct listed_facts facts = fact_table_list(&known, FACT_ON_SLIP);
    slip_facts_fill(&canvas, &facts, out);
    return true;
}

static bool act_list(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_REPRINT) {
        app_print_page(app, effects);
        return true;
    }
    if (action->kind == ACT_BACK || action->kind == ACT_HOME || action->kind == ACT_GO) {
        app_drop_page_slip(app, effects);
    }
    if (action->kind != ACT_NEXT) {
        return no_slip_act(app, action, effects);
    }
    if (has_typed_code(app)) {
        app_go(app, SCREEN_OWN_CODE, "");
        own_lookup_ask(app, OWN_ASK_BOOKINGS, effects);
    } else {
        app_go(app, SCREEN_OWN_PHONE, "");
    }
    return true;
}

const struct screen screen_ticket_list = {.name = "ticket_list",
                                          .prints = print_reminder,
                                          .load = own_lookup_load,
                                          .view = view_list,
                                          .act = act_list};
