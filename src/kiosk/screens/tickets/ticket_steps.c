#include "kiosk/screens/tickets/ticket_steps.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/booking.h"
#include "core/domain/passed.h"
#include "core/domain/request.h"
#include "core/i18n/door.h"
#include "core/i18n/helped.h"
#include "core/i18n/phrase.h"
#include "features/wall/content.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/more.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/tickets/ticket_home.h"
#include "kiosk/screens/tickets/ticket_party.h"
#include "kiosk/screens/tickets/ticket_wording.h"

enum { STEPS_AHEAD_MAX = 3 };

static const struct lookup_ticket *ticket_of(const struct canvas *canvas)
{
    return &canvas->app->visit.lookup.ticket;
}

static bool is_one_of(const struct lookup_ticket *ticket, const char *const *words)
{
    for (; *words; words++) {
        if (str_equal(ticket->state, *words)) {
            return true;
        }
    }
    return false;
}

/* Somebody still has something to do. */
bool ticket_is_open(const struct lookup_ticket *ticket)
{
    static const char *const bookings[] = {"booked", "waiting", "provisional", NULL};
    return ticket->kind == TICKET_REQUEST ? request_is_current(request_state_of(ticket->state))
                                          : is_one_of(ticket, bookings);
}

static bool is_settled(const struct lookup_ticket *ticket)
{
    return ticket->kind == TICKET_REQUEST && request_is_completed(request_state_of(ticket->state));
}

static bool is_called_off(const struct lookup_ticket *ticket)
{
    return str_equal(ticket->state, "called_off");
}

/* Somebody has yet to say whether they come. */
static bool is_offered(const struct lookup_ticket *ticket)
{
    return ticket->view.is_offered && str_equal(ticket->state, booking_state_word(BOOKING_BOOKED));
}

static const char *state_words(const struct canvas *canvas)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const char *state = !is_offered(ticket)  ? ticket->state
                        : ticket->is_pending ? "provisional"
                                             : "offered";
    const char *words = lookup_has_event(ticket, OP_COLLECT)
                            ? T(canvas, MSG_NAMED_OUT)
                            : text_word(canvas->lang, "booking_state", state);
    return ticket->kind == TICKET_REQUEST ? ticket_name_step(canvas)
           : words                        ? words
                                          : ticket->state;
}

static const char *moment_words(const struct canvas *canvas, instant at)
{
    return text_moment(canvas->arena, canvas->lang, at, canvas->app->setup.now);
}

/* ---- its state ---- */

/* NULL: content has it no more. */
static const struct urgency *urgency_of(const struct canvas *canvas)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const struct request_kind *kind =
        catalogue_find_request(canvas->app->setup.catalogue, ticket->view.programme);
    return kind ? request_find_urgency(kind, ticket->view.urgency) : NULL;
}

/* When somebody came, where that is what was promised; else 0. */
static instant arrived_at(const struct canvas *canvas)
{
    const struct urgency *urgency = urgency_of(canvas);
    return urgency && urgency->is_arrival ? ticket_find_limit(ticket_of(canvas)).came_at : 0;
}

static enum request_mark mark_of(const struct canvas *canvas)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (ticket->kind != TICKET_REQUEST || ticket->is_unreached ||
        ticket->view.status.passed == PASSED_FINISHED) {
        return MARK_NONE;
    }
    bool is_due = arrived_at(canvas) == 0 && ticket_is_timed(canvas->app);
    return request_mark(ticket->view.status.state, ticket_find_limit(ticket).began_at,
                        is_due ? ticket->view.due_at : 0, canvas->app->setup.now);
}

static struct tag tag_without_mark(const struct canvas *canvas)
{
    static const char *const good[] = {"done", "confirmed", "booked", "checked_in", NULL};
    static const char *const open[] = {"waiting", "provisional", NULL};
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const char *words = state_words(canvas);
    if (is_called_off(ticket)) {
        return (struct tag){.label = words, .icon = "alert", .tone = TONE_RED};
    }
    if (is_one_of(ticket, good) && !is_offered(ticket)) {
        return (struct tag){.label = words, .icon = "check", .tone = TONE_GOOD};
    }
    if (is_one_of(ticket, open) || is_offered(ticket) ||
        ticket->view.status.passed == PASSED_FINISHED) {
        return (struct tag){.label = words, .icon = "clock", .tone = TONE_YELLOW};
    }
    bool is_over = str_equal(ticket->state, "over");
    return (struct tag){.label = words, .icon = is_over ? "calendar" : "close", .tone = TONE_GREY};
}

struct tag ticket_tag(const struct canvas *canvas)
{
    const char *words = state_words(canvas);
    switch (mark_of(canvas)) {
    case MARK_RED:
        return (struct tag){.label = words, .icon = "mark-red", .tone = TONE_RED};
    case MARK_YELLOW:
        return (struct tag){.label = words, .icon = "mark-yellow", .tone = TONE_YELLOW};
    case MARK_BLUE:
        return (struct tag){.label = words, .icon = "mark-blue", .tone = TONE_BLUE};
    case MARK_NONE:
        break;
    }
    return tag_without_mark(canvas);
}

void ticket_put_state_only(const struct canvas *canvas, struct column *column)
{
    struct banner how = {
        TONE_BLUE, "scan",
        T(canvas, ticket_of(canvas)->needs_code ? MSG_SLIP_CODE_TO_ACT : MSG_SLIP_CODE_TO_READ),
        T(canvas, clerk_is_in(&canvas->app->visit.staff.clerk) ? MSG_SLIP_CODE_NOT_YOURS
                                                               : MSG_TICKETS_LOST)};
    column_figure(column, &(struct readout){.icon = "ticket",
                                            .label = T(canvas, MSG_REQUESTS_STATE),
                                            .value = state_words(canvas),
                                            .type = TYPE_TITLE});
    column_banner(column, &how);
}

/* The mark in words, for the open step. A step that has yet to happen is not called on time. */
static const char *mark_words(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (!ticket_is_timed(app) || ticket_find_wording(app)->is_unrated) {
        return NULL;
    }
    switch (mark_of(canvas)) {
    case MARK_RED:
        return T(canvas, MSG_TICKET_OVERDUE);
    case MARK_YELLOW:
        return T(canvas, MSG_MARK_YELLOW);
    case MARK_BLUE:
    case MARK_NONE:
        break;
    }
    return NULL;
}

/* ---- what it promises ---- */

static const char *time_left(const struct canvas *canvas, instant at)
{
    instant now = canvas->app->setup.now;
    if (at <= now) {
        return mark_of(canvas) == MARK_RED ? T(canvas, MSG_MARK_RED) : NULL;
    }
    return text_left(canvas->arena, canvas->lang, at, now);
}

/* The promise no longer applies after staff have postponed the request or made contact. */
static const char *due_label(const struct canvas *canvas, const struct lookup_ticket *ticket)
{
    if (ticket_find_limit(ticket).is_contacted) {
        return T(canvas, MSG_RESULT_DUE);
    }
    for (int i = 0; i < ticket->events_n; i++) {
        if (str_equal(ticket->events[i].kind, "delay")) {
            return T(canvas, MSG_RESULT_DUE);
        }
    }
    return due_words(canvas, ticket->view.programme, ticket->view.urgency);
}

static void put_request_due(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (!ticket_is_timed(canvas->app) ||
        (is_settled(ticket) && ticket_find_wording(canvas->app)->is_unrated)) {
        return;
    }
    if (ticket->is_untold || ticket->is_unreached) {
        struct readout untold = ticket_tell_untold(canvas, ticket->is_unreached);
        column_figure(column, &untold);
        return;
    }
    /* What was agreed has taken the place of what was promised. */
    if (ticket->view.due_at == 0 || ticket->view.due_at == ticket->view.agreed_until) {
        return;
    }
    instant came_at = arrived_at(canvas);
    if (came_at != 0) {
        bool is_late = request_is_late(ticket->view.due_at, came_at);
        column_banner(
            column, &(struct banner){
                        is_late ? TONE_YELLOW : TONE_GOOD, "clock",
                        T(canvas, is_late ? MSG_TICKET_CAME_LATE : MSG_TICKET_CAME_IN_TIME),
                        TF(canvas, MSG_TICKET_CAME_LINE, moment_words(canvas, ticket->view.due_at),
                           moment_words(canvas, came_at))});
        return;
    }
    if (!is_settled(ticket)) {
        if (ticket_is_open(ticket)) {
            column_figure(column,
                          &(struct readout){.icon = "clock",
                                            .label = due_label(canvas, ticket),
                                            .side = time_left(canvas, ticket->view.due_at),
                                            .value = TF(canvas, MSG_DAY_BEFORE,
                                                        moment_words(canvas, ticket->view.due_at)),
                                            .type = TYPE_TITLE});
        }
        return;
    }
    /* When it was done, as its history says; a state without that says nothing on time. */
    instant done_at = ticket_find_limit(ticket).done_at;
    bool is_late = request_is_late(ticket->view.due_at, done_at);
    if (done_at != 0) {
        column_banner(
            column, &(struct banner){
                        is_late ? TONE_YELLOW : TONE_GOOD, "clock",
                        T(canvas, is_late ? MSG_TICKET_DONE_LATE : MSG_TICKET_DONE_IN_TIME),
                        TF(canvas, MSG_TICKET_DONE_LINE, moment_words(canvas, ticket->view.due_at),
                           moment_words(canvas, done_at))});
    }
}

/* That it is not as the slip says, and why, as far as content tells. */
static void put_change(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    const struct notice *notice = catalogue_find_session_notice(catalogue, ticket->view.session);
    struct text said = catalogue_session_why(catalogue, ticket->view.session);
    if (is_called_off(ticket)) { /* why it was moved before is no reason */
        said = notice ? notice->title : (struct text){"", ""};
    }
    /* The reason could reveal what a confidential booking is for. */
    const struct series *series = catalogue_find_bookable(catalogue, ticket->view.programme);
    const char *why = text_is_empty(said) || series == NULL || series->is_confidential
                          ? NULL
                          : canvas_text(canvas, said);
    const char *hours = ticket_find_old_hours(ticket);
    if (is_called_off(ticket)) {
        column_banner(column, &(struct banner){TONE_RED, "alert", T(canvas, MSG_TICKET_CALLED_OFF),
                                               why ? why : T(canvas, MSG_TICKET_CALLED_OFF_HINT)});
    } else if (ticket->view.was_at != 0 && ticket_is_open(ticket) &&
               !canvas->app->visit.submission.is_changed) { /* whoever just did that knows */
        column_banner(column, &(struct banner){TONE_YELLOW, "alert",
                                               TF(canvas, MSG_TICKET_MOVED,
                                                  moment_words(canvas, ticket->view.was_at)),
                                               why});
    } else if (ticket->view.was_at == 0 && ticket_is_open(ticket) && hours != NULL &&
               !str_equal(hours,
                          text_span(canvas->arena, ticket->view.starts_at, ticket->view.ends_at))) {
        column_banner(column, &(struct banner){TONE_YELLOW, "alert",
                                               TF(canvas, MSG_TICKET_MOVED, hours), why});
    }
    ticket_put_new_place(canvas, column, ticket->view.was_at == 0 ? why : NULL);
}

/* Whether they come; or that they have said so, which the hub has yet to hear. */
static void put_offer(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (!is_offered(ticket)) {
        return;
    }
    if (ticket->is_pending) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "clock", T(canvas, MSG_OFFER_NOTED),
                                       TF(canvas, MSG_OFFER_NOTED_HINT, ticket_say_phone(canvas))});
        return;
    }
    const char *by = moment_words(canvas, ticket->view.answer_by);
    bool is_late = ticket->view.answer_by <= canvas->app->setup.now;
    column_banner(column, &(struct banner){TONE_YELLOW, "calendar", T(canvas, MSG_OFFER_TITLE),
                                           ticket->view.answer_by == 0 ? T(canvas, MSG_OFFER_SAY)
                                           : is_late ? TF(canvas, MSG_OFFER_LATE, by)
                                                     : TF(canvas, MSG_OFFER_BY, by)});
}

static void put_booking_start(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (ticket->view.starts_at == 0) {
        return;
    }
    put_offer(canvas, column);
    put_change(canvas, column);
    bool is_off = is_called_off(ticket) || str_equal(ticket->state, "lapsed") ||
                  str_equal(ticket->state, booking_state_word(BOOKING_CANCELLED));
    bool has_turn = ticket->view.turn_at != 0 && !is_off;
    bool is_ahead = ticket_is_open(ticket) && ticket->view.starts_at > canvas->app->setup.now;
    column_figure(column,
                  &(struct readout){
                      .icon = "calendar",
                      .label = T(canvas, is_off     ? MSG_TICKET_WAS
                                         : has_turn ? MSG_BOOKED_TURN
                                                    : MSG_FIELD_WHEN),
                      .side = is_ahead ? time_left(canvas, has_turn ? ticket->view.turn_at
                                                                    : ticket->view.starts_at)
                                       : NULL,
                      .value = has_turn
                                   ? moment_words(canvas, ticket->view.turn_at)
                                   : arena_printf(canvas->arena, "%s %s",
                                                  text_day_near(canvas->arena, canvas->lang,
                                                                ticket->view.starts_at,
                                                                canvas->app->setup.now),
                                                  text_span(canvas->arena, ticket->view.starts_at,
                                                            ticket->view.ends_at)),
                      .type = TYPE_TITLE});
    const struct series *room =
        catalogue_find_room(canvas->app->setup.catalogue, ticket->view.programme);
    struct fact use = {
        .icon = "users",
        .label = T(canvas, MSG_HOURS_USE),
        .value = room ? booked_use(canvas, room, ticket->view.guests, ticket->view.purpose) : NULL};
    column_facts(column, FACTS_BESIDE, &use, use.value != NULL && !is_off);
}

/* Who comes says the word: whoever has only the number, which stands on other papers, too, is not
 * told it. */
static void put_agreed(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    const char *day =
        text_day_near(canvas->arena, canvas->lang, ticket->view.agreed_at, canvas->app->setup.now);
    if (ticket->view.agreed_at == 0 || !ticket_is_open(ticket) || is_settled(ticket)) {
        return;
    }
    column_figure(column, &(struct readout){
                              .icon = "calendar",
                              .label = T(canvas, MSG_TICKET_AGREED),
                              .value = arena_printf(canvas->arena, "%s %s", day,
                                                    text_span(canvas->arena, ticket->view.agreed_at,
                                                              ticket->view.agreed_until)),
                              .type = TYPE_TITLE});
    if (ticket->view.door_word[0] == '\0') {
        enum msg how =
            ticket->view.is_word_sealed ? MSG_SLIP_CODE_WORD_WAITS : MSG_TICKET_DOOR_WORD_SCAN;
        column_banner(column, &(struct banner){TONE_BLUE, "key", T(canvas, how), NULL});
        return;
    }
    column_figure(column, &(struct readout){.icon = "key",
                                            .label = T(canvas, MSG_TICKET_DOOR_WORD),
                                            .value = door_word_in(canvas->arena, canvas->lang,
                                                                  ticket->view.door_word),
                                            .type = TYPE_TITLE,
                                            .secrecy = SECRECY_VALUE});
    column_banner(column, &(struct banner){TONE_YELLOW, "shield",
                                           T(canvas, MSG_TICKET_DOOR_WORD_HINT), NULL});
}

void ticket_put_promise(const struct canvas *canvas, struct column *column)
{
    if (ticket_of(canvas)->kind == TICKET_REQUEST) {
        ticket_put_wording(canvas, column);
        ticket_put_party(canvas, column);
        if (ticket_of(canvas)->view.status.passed != PASSED_FINISHED) {
            put_agreed(canvas, column);
            put_request_due(canvas, column);
        }
    } else {
        put_booking_start(canvas, column);
    }
}

/* ---- what happened, and what comes ---- */

static const char *event_words(const struct canvas *canvas, const char *kind)
{
    const char *own = ticket_name_event(canvas, kind);
    const char *words = own ? own : text_word(canvas->lang, "event", kind);
    return words ? words : kind;
}

/* Of a session that was moved its history keeps when it was to be; of a party that is larger or
 * smaller now, how many they were. */
static const char *event_note(const struct canvas *canvas, const struct lookup_event *event)
{
    instant was_at;
    if (event->is_sealed) {
        return T(canvas, MSG_SLIP_CODE_REPLY_WAITS);
    }
    bool is_rebook = str_equal(event->kind, op_kind_word(OP_REBOOK));
    return (is_rebook || str_equal(event->kind, "moved")) && minute_read(event->note, &was_at)
               ? TF(canvas, MSG_TICKET_WAS_AT, moment_words(canvas, was_at))
           : str_equal(event->kind, "resized") ? TF(canvas, MSG_TICKET_WAS_AT, event->note)
           : is_rebook                         ? TF(canvas, MSG_REBOOK_PARTY_WAS, event->note)
                       : wall_translate(canvas->app->setup.catalogue, canvas->arena, canvas->lang,
                                        event->note);
}

/* Today's moments by the clock, others by the day. */
static struct moment moment_at(const struct canvas *canvas, instant at, const char *title,
                               const char *note)
{
    bool is_today = day_of_instant(at) == day_of_instant(canvas->app->setup.now);
    const char *clock = text_clock(canvas->arena, at);
    const char *line = note[0] ? note : NULL;
    if (!is_today) {
        line = line ? arena_printf(canvas->arena, "%s  %s", clock, line) : clock;
    }
    return (struct moment){
        .when = is_today ? clock : text_date(canvas->arena, canvas->lang, at),
        .title = title,
        .line = line,
        .state = MOMENT_DONE,
    };
}

static int32_t seats_at_first(const struct lookup_ticket *ticket)
{
    int64_t seats = 0;
    for (int i = 0; i < ticket->events_n; i++) {
        if (str_equal(ticket->events[i].kind, op_kind_word(OP_REBOOK)) &&
            str_to_int(ticket->events[i].note, 1, INT32_MAX, &seats)) {
            return (int32_t)seats;
        }
    }
    return ticket->view.seats;
}

static const char *past_words(const struct canvas *canvas, const struct lookup_event *event)
{
    return str_equal(event->kind, op_kind_word(OP_TAKE)) && ticket_had_job(ticket_of(canvas))
               ? T(canvas, MSG_PASSED_STEP_TAKEN)
               : event_words(canvas, event->kind);
}

static size_t put_past(const struct canvas *canvas, struct moment *out)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    bool is_request = ticket->kind == TICKET_REQUEST;
    const char *made = is_request ? "file" : "book";
    /* One is said of nobody: a room that is booked as a whole counts as one place, too. */
    int32_t party = seats_at_first(ticket);
    const char *seats =
        is_request || party < 2 ? "" : TF(canvas, MSG_SESSION_PARTY_COUNT, TN(canvas, party));
    size_t n = 0;
    out[n++] = moment_at(canvas, ticket->view.created_at, event_words(canvas, made), seats);
    for (int i = 0; i < ticket->events_n; i++) {
        const struct lookup_event *event = &ticket->events[i];
        if (!str_equal(event->kind, made)) {
            const char *helped =
                helped_event_words(canvas->arena, canvas->lang, event->kind, event->helper);
            out[n++] = moment_at(canvas, event->at, helped ? helped : past_words(canvas, event),
                                 event_note(canvas, event));
        }
    }
    return n;
}

static struct moment moment_next(const char *title)
{
    return (struct moment){.when = "", .title = title, .state = MOMENT_NEXT};
}

static size_t request_ahead(const struct canvas *canvas, struct moment *out)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    if (str_equal(ticket->state, "done") || ticket->view.status.passed == PASSED_FINISHED) {
        return 0;
    }
    size_t n = ticket_list_steps_ahead(canvas, out);
    if (n > 0) {
        return n;
    }
    out[n++] = moment_next(T(canvas, MSG_TICKET_STEP_DONE));
    if (!ticket_find_wording(canvas->app)->is_unrated) {
        out[n++] = moment_next(T(canvas, MSG_TICKET_STEP_CONFIRM));
    }
    return n;
}

static size_t booking_ahead(const struct canvas *canvas, struct moment *out)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    size_t n = 0;
    if (ticket->view.starts_at <= canvas->app->setup.now) {
        return 0;
    }
    if (str_equal(ticket->state, "waiting")) {
        out[n++] = moment_next(event_words(canvas, "promoted"));
    }
    const char *where = canvas_text(canvas, ticket_find_facts(canvas).where);
    out[n] =
        moment_at(canvas, ticket->view.turn_at != 0 ? ticket->view.turn_at : ticket->view.starts_at,
                  T(canvas, MSG_TICKET_STEP_COME), where);
    out[n++].state = MOMENT_NEXT;
    return n;
}

void ticket_put_steps(const struct canvas *canvas, struct column *column)
{
    const struct lookup_ticket *ticket = ticket_of(canvas);
    struct moment *moments =
        arena_array(canvas->arena, LOOKUP_EVENTS_MAX + 2 + STEPS_AHEAD_MAX, sizeof *moments);
    size_t n = put_past(canvas, moments);
    bool has_ended = is_settled(ticket) && ticket_find_wording(canvas->app)->is_unrated;
    if (ticket_is_open(ticket) && !has_ended) {
        moments[n] = (struct moment){.when = "",
                                     .title = state_words(canvas),
                                     .line = mark_words(canvas),
                                     .state = MOMENT_OPEN};
        if (ticket->view.rank > 0) {
            moments[n].line = TF(canvas, MSG_RESULT_WAITING_PLACE, TN(canvas, ticket->view.rank));
        }
        n++;
        n += ticket->kind == TICKET_REQUEST ? request_ahead(canvas, &moments[n])
                                            : booking_ahead(canvas, &moments[n]);
    }
    column_history(column, T(canvas, MSG_TICKET_HISTORY), moments, n);
    more_put_note(canvas, column, MSG_LIST_STEPS_MORE, (int64_t)ticket->view.events_more);
}

/* A booking that was called off is moved if it can be, so that its holder types nothing again. */
struct button ticket_others_button(const struct canvas *canvas, const struct series *series)
{
    const struct app *app = canvas->app;
    const struct lookup_ticket *ticket = ticket_of(canvas);
    bool is_moved = app_location(app)->screen == SCREEN_TICKET && is_called_off(ticket) &&
                    ticket->is_changeable && !ticket->is_pending && !app->link.is_refused &&
                    app->link.state != LINK_OFFLINE && ticket->view.starts_at > app->setup.now;
    return (struct button){.tap = {.id = "ticket.others",
                                   .action = {ACT_GO, is_moved ? SCREEN_REBOOK : SCREEN_SERIES,
                                              is_moved ? NULL : series->id}},
                           .label = T(canvas, MSG_TICKET_OTHERS),
                           .icon = "calendar",
                           .kind = BUTTON_FILLED};
}

/* ---- done again ---- */

/* Sentences that name nobody, so that they may stand among the steps, where staff read them. */
enum { REASONS = 5 };

const char *reopen_note(const struct app *app)
{
    int reason = app->visit.lookup.reason;
    return reason > 0 && reason <= REASONS
               ? phrase_get(LANG_ZH, (enum msg)(MSG_REOPEN_WHY_1 + reason - 1))
               : NULL;
}

void reopen_put_question(const struct canvas *canvas, struct column *column)
{
    struct choice choices[REASONS];
    for (int i = 0; i < REASONS; i++) {
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "why.%d", i + 1),
                    .action = {ACT_CHOOSE, i + 1, NULL},
                    .state = canvas->app->visit.lookup.reason == i + 1 ? TAP_CHOSEN : TAP_NORMAL},
            .kind = CHOICE_RADIO,
            .label = T(canvas, (enum msg)(MSG_REOPEN_WHY_1 + i))};
    }
    choices[REASONS - 1].line = TF(canvas, MSG_REOPEN_TELL, ticket_say_phone(canvas));
    /* Another station's hours are unknown here, so only the hub can name the new due time. */
    bool is_elsewhere = canvas->app->visit.lookup.home.is_elsewhere;
    const struct urgency *urgency = is_elsewhere ? NULL : urgency_of(canvas);
    const char *due = urgency ? urgency_due_words(canvas, urgency) : NULL;
    struct banner anew = {TONE_BLUE, "clock", T(canvas, MSG_REOPEN_ANEW), NULL};
    if (ticket_of(canvas)->view.status.passed == PASSED_FINISHED) {
        anew.title = T(canvas, MSG_PASSED_DUE_STAYS);
    } else if (urgency ? !promise_holds(canvas->app, urgency)
                       : canvas->app->link.state == LINK_OFFLINE) {
        anew.title = is_elsewhere ? T(canvas, MSG_FORM_UNTOLD) : promise_text_warning(canvas);
    } else if (due) {
        anew.title = TF(canvas, MSG_REOPEN_DUE, due);
    }
    column_banner(column, &anew);
    column_question(column, T(canvas, MSG_REOPEN_ASK), choices, REASONS, 1);
}
