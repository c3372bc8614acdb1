#include "kiosk/app/lookup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/wipe.h"
#include "core/domain/booking_status.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/staff/standing.h"
#include "core/store/records/heard.h"
#include "core/store/records/query.h"
#include "features/riders/sighting.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/screen.h"
#include "service/public/short_code.h"
#include "service/staff_api/token.h"

struct text lookup_programme(const struct catalogue *catalogue, enum ticket_kind kind,
                             const char *programme, const struct lookup_title *title)
{
    struct text here = catalogue_programme(catalogue, kind == TICKET_REQUEST, programme);
    return text_is_empty(here) ? (struct text){title->zh, title->en} : here;
}

bool lookup_has_event(const struct lookup_ticket *ticket, enum op_kind kind)
{
    for (int i = 0; i < ticket->events_n; i++) {
        if (str_equal(ticket->events[i].kind, op_kind_word(kind))) {
            return true;
        }
    }
    return false;
}

/* ---- a ticket from what this node or the hub has ---- */

static void take_events(const struct ticket_view *view, struct lookup_ticket *ticket)
{
    size_t first = view->events_len > LOOKUP_EVENTS_MAX ? view->events_len - LOOKUP_EVENTS_MAX : 0;
    ticket->events_n = 0;
    ticket->view.events = NULL;
    ticket->view.events_len = 0;
    ticket->view.events_more += first;
    for (size_t i = first; i < view->events_len; i++) {
        struct lookup_event *event = &ticket->events[ticket->events_n++];
        event->at = view->events[i].at;
        str_copy(event->kind, sizeof event->kind, view->events[i].kind);
        str_copy(event->note, sizeof event->note, view->events[i].note);
        str_copy(event->helper, sizeof event->helper, view->events[i].helper);
        event->is_sealed = view->events[i].is_sealed;
    }
}

static void take_view(const struct ticket_view *view, instant now, struct lookup_ticket *ticket)
{
    const char *state =
        view->is_request
            ? view->state
            : booking_status_word(booking_status_at(view->state, false, view->ends_at, now));
    ticket->kind = view->is_request ? TICKET_REQUEST : TICKET_BOOKING;
    str_copy(ticket->state, sizeof ticket->state, state);
    ticket->view = *view;
    if (ticket->token[0] == '\0' || view->is_word_sealed) {
        wipe_memory(ticket->view.door_word, sizeof ticket->view.door_word);
    }
    ticket->view.is_word_sealed &= ticket->token[0] != '\0';
    take_events(view, ticket);
}

static bool take_json(const char *json, const char *number, instant now,
                      struct lookup_ticket *ticket)
{
    struct arena arena = {0};
    struct ticket_view view;
    bool is_read = ticket_view_parse(json, &arena, &view) == OK && str_equal(view.ticket, number);
    if (is_read) {
        take_view(&view, now, ticket);
    }
    wipe_memory(&view, sizeof view);
    arena_wipe(&arena);
    arena_fini(&arena);
    return is_read;
}

/* Whoever cancelled or withdrew is not expected, and expects nothing, while the hub has yet to hear
 * of it. */
static void tell_taken_back(struct lookup_ticket *ticket)
{
    if (ticket->is_taken_back) {
        bool is_request = ticket->kind == TICKET_REQUEST;
        ticket->view.status.state = REQUEST_WITHDRAWN;
        str_copy(ticket->state, sizeof ticket->state,
                 is_request ? request_state_word(REQUEST_WITHDRAWN)
                            : booking_state_word(BOOKING_CANCELLED));
    }
}

/* What staff have done at this very terminal is so for who holds the slip, too. */
static void tell_done_here(struct store *store, const char *kind, struct lookup_ticket *ticket)
{
    if (request_is_move_of((enum op_kind)op_kind_parse(kind), MOVER_STAFF)) {
        struct request_standing standing = {.status = ticket->view.status};
        request_stands(store, ticket->number, &standing);
        if (standing.status.state != REQUEST_STATE_COUNT) {
            ticket->view.status = standing.status;
            str_copy(ticket->state, sizeof ticket->state,
                     request_state_word(ticket->view.status.state));
        }
    } else if (str_equal(kind, op_kind_word(OP_CHECK_IN))) {
        str_copy(ticket->state, sizeof ticket->state, booking_state_word(BOOKING_CHECKED_IN));
    } else if (str_equal(kind, op_kind_word(OP_CHECK_IN_UNDO))) {
        str_copy(ticket->state, sizeof ticket->state, booking_state_word(BOOKING_BOOKED));
    }
}

/* Staff called its session off at this terminal, and the hub has yet to hear of it. */
static void tell_called_off(const struct app *app, struct lookup_ticket *ticket)
{
    struct session_plan plan;
    bool is_open =
        ticket->kind == TICKET_BOOKING && booking_is_open(booking_status_of(ticket->state));
    if (is_open && app->setup.catalogue &&
        catalogue_find_session(app->setup.catalogue, ticket->view.session, &plan) &&
        plan.is_withdrawn && plan.ends_at > app->setup.now) {
        str_copy(ticket->state, sizeof ticket->state,
                 booking_status_word(BOOKING_STATUS_CALLED_OFF));
    }
}

/* What nobody has received carries no time limit. */
static void read_waiting(struct app *app, struct lookup_ticket *ticket)
{
    char kind[OP_KIND_SIZE];
    bool is_told = query_ticket_is_told(app->setup.store, ticket->number);
    query_pending_move(app->setup.store, ticket->number, kind);
    bool is_reopened =
        str_equal(kind, op_kind_word(OP_REOPEN)) || str_equal(kind, op_kind_word(OP_REDO));
    bool is_withdrawn = str_equal(kind, op_kind_word(OP_WITHDRAW));
    tell_done_here(app->setup.store, kind, ticket);
    ticket->is_pending = kind[0] != '\0';
    ticket->view.status.is_joined |=
        sighting_is_shown_joined(app->setup.store, app->setup.station, ticket->number);
    ticket->is_taken_back = is_withdrawn || str_equal(kind, op_kind_word(OP_CANCEL));
    ticket->is_untold = ticket->kind == TICKET_REQUEST && (is_told ? is_reopened : !is_withdrawn);
    ticket->view.due_at = is_told && !is_reopened ? ticket->view.due_at : 0;
    promise_check_ticket(app, ticket);
}

static bool read_here(struct app *app, const struct hub_keys *keys, struct lookup_ticket *ticket)
{
    struct buf json = {0};
    bool is_here = app->setup.store &&
                   query_ticket_opened_json(app->setup.store, keys, ticket->number, &json, NULL) &&
                   take_json(json.data, ticket->number, app->setup.now, ticket);
    buf_wipe(&json);
    if (is_here) {
        ticket->is_latest = app->link.state == LINK_NONE;
    }
    if (app->setup.store) { /* what was done here with another terminal's ticket waits as well */
        /* What the hub said of a ticket from elsewhere holds until it answers again. */
        bool was_unreached = !is_here && ticket->is_unreached;
        read_waiting(app, ticket);
        ticket->is_unreached |= was_unreached && !ticket->is_pending;
        tell_taken_back(ticket);
        tell_called_off(app, ticket);
    }
    return is_here;
}

/* The ticket that is looked at, as far as the visitor may see it. */
static bool read_for_visitor(struct app *app)
{
    const struct hub_keys *keys = lookup_has_code(app) ? app->setup.hub_keys : NULL;
    lookup_take_dates(app, NULL);
    bool is_here = read_here(app, keys, &app->visit.lookup.ticket);
    if (is_here) {
        lookup_take_party(app, NULL);
        lookup_restrict(app, NULL);
    }
    return is_here;
}

static void read_shown(struct app *app, struct lookup_ticket *ticket)
{
    struct buf json = {0};
    if (app->setup.store &&
        query_asked_json(app->setup.store, app->setup.catalogue, ticket->number, &json)) {
        str_copy(ticket->shown, sizeof ticket->shown, json.data);
    }
    buf_fini(&json);
}

bool lookup_own(struct app *app, const char *number, struct lookup_ticket *out)
{
    memset(out, 0, sizeof *out);
    str_copy(out->number, sizeof out->number, number);
    return read_here(app, NULL, out);
}

static enum token_proof check_token(struct app *app, const char *number, const char *token,
                                    struct ticket *out)
{
    return app->setup.store ? token_check(app->setup.store, number, token, out)
                            : ticket_verify(number, token, NULL, out);
}

/* ---- asking ---- */

static struct clerk *clerk_of(struct app *app)
{
    return &app->visit.staff.clerk;
}

/* What stands in lookup->question. */
static void send_question(struct app *app, enum lookup_by by, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    lookup->is_asking = true;
    lookup->is_late = false;
    lookup->ask_id = app_number(app);
    lookup->by = by;
    effects_add(effects,
                &(struct effect){.kind = by == LOOKUP_BY_LIMIT ? EFFECT_ASK_PHONE : EFFECT_ASK,
                                 .arg = lookup->ask_id,
                                 .text = lookup->question});
}

/* ---- by slip and number ---- */

/* Tells the hub that the holder has been shown its answer of that time. Nothing waits for the
 * reply: if this is lost, staff only ring her needlessly. */
static void confirm_look(struct app *app, instant news_at, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    (void)snprintf(
        lookup->question, sizeof lookup->question,
        "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"\",\"seen_at\":%lld}",
        lookup->ticket.number, lookup->ticket.token, (long long)news_at);
    effects_add(effects, &(struct effect){
                             .kind = EFFECT_ASK, .arg = app_number(app), .text = lookup->question});
}

/* A kiosk that is its own hub asks nobody, so it tells its worker that the holder has looked. The
 * worker takes one question at a time. */
static void note_look(struct app *app, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    if (app->link.state == LINK_NONE && lookup->state == LOOKUP_FOUND && lookup_has_code(app) &&
        lookup_staff(app)[0] == '\0' && clerk_of(app)->asked == CLERK_ASKED_NOTHING &&
        heard_find_news(app->setup.store, lookup->ticket.number) != 0) {
        (void)snprintf(lookup->question, sizeof lookup->question,
                       "{\"ask\":\"seen\",\"ticket\":\"%s\"}", lookup->ticket.number);
        effects_add(effects, &(struct effect){.kind = EFFECT_ASK_DESK,
                                              .arg = app_number(app),
                                              .text = lookup->question,
                                              .is_here = true});
    }
}

static void ask_hub(struct app *app, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    bool is_unattended = lookup->is_unattended;
    lookup->is_unattended = false;
    if (app->link.state != LINK_ONLINE) {
        if (!is_unattended) {
            note_look(app, effects);
        }
        return;
    }
    struct buf question = {0};
    struct number_claim claim = lookup_find_claim(app);
    buf_printf(&question, "{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"%s\"",
               lookup->ticket.number, lookup->ticket.token, lookup_staff(app));
    bare_number_put_claim(&claim, &question);
    buf_puts(&question, is_unattended ? ",\"unattended\":1" : "");
    (void)snprintf(lookup->question, sizeof lookup->question, "%s}", question.data);
    buf_wipe(&question);
    send_question(app, LOOKUP_BY_TICKET, effects);
}

static void open_ticket(struct app *app, const char *number, const char *token,
                        struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    struct lookup_ticket *ticket = &lookup->ticket;
    lookup->is_asking = false; /* what was asked before is about another one */
    wipe_memory(ticket, sizeof *ticket);
    wipe_memory(lookup->number, sizeof lookup->number);
    lookup->rating = 0;
    lookup->sure = SURE_NO;
    str_copy(ticket->number, sizeof ticket->number, number);
    str_copy(ticket->token, sizeof ticket->token, token);
    struct ticket said;
    enum token_proof check = PROOF_KEY_UNKNOWN;
    if (token[0] != '\0') {
        check = check_token(app, number, token, &said);
        if (check == PROOF_FORGED) {
            lookup->state = LOOKUP_FORGED;
            return;
        }
        ticket->kind = said.kind;
        ticket->view.created_at = said.issued_at;
        ticket->printed = said.verdict;
    }
    if (check == PROOF_GENUINE) {
        read_shown(app, ticket);
    }
    if (read_for_visitor(app)) {
        lookup->state = LOOKUP_FOUND;
    } else if (check == PROOF_GENUINE) {
        lookup->state = LOOKUP_PROVEN_ONLY;
    } else {
        lookup->state = token[0] != '\0' ? LOOKUP_UNVERIFIED : LOOKUP_UNKNOWN;
    }
    ask_hub(app, effects);
}

static struct slip_keys find_keys(const struct app *app)
{
    return (struct slip_keys){app->setup.hub_keys, app->setup.kiosk_keys};
}

/* A reprint that has come out is no news on a page that is opened afterwards. */
static void forget_reprint(struct submission *submission)
{
    if (submission->is_recalled && submission->job_state == PRINTER_JOB_CONFIRMED) {
        submission->job = 0;
    }
}

/* `code` is the short code that the visitor has typed, or "". */
static void open_slip(struct app *app, const char *number, const char *token, const char *code,
                      instant code_issued_at, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    forget_reprint(&app->visit.submission);
    str_copy(lookup->slip, sizeof lookup->slip, number);
    str_copy(lookup->slip_token, sizeof lookup->slip_token, token);
    lookup->record_at_ms = lookup->dates_n = 0;
    lookup->shown = SHOWN_NOT_NOW;
    lookup->is_recorded = false;
    lookup->code_issued_at = code_issued_at;
    str_copy(lookup->slip_code, sizeof lookup->slip_code, code);
    lookup_guess_home(app);
    open_ticket(app, lookup->slip, lookup->slip_token, effects);
    if (code[0] == '\0' && lookup->state == LOOKUP_FOUND && lookup_has_code(app)) {
        slip_code_write_for_token(app->setup.store, find_keys(app), lookup->slip,
                                  lookup->slip_token, lookup->slip_code);
    }
}

void lookup_number(struct app *app, const char *number, const char *token, struct effects *effects)
{
    open_slip(app, number, token, "", 0, effects);
}

/* The token proves the slip, and the slip has told the numbers of its other dates. */
void lookup_date(struct app *app, const char *number, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    char copy[TICKET_SIZE]; /* it may stand in what is read anew */
    struct lookup_title title = lookup->ticket.title;
    str_copy(copy, sizeof copy, number);
    open_ticket(app, copy, str_equal(copy, lookup->slip) ? lookup->slip_token : "", effects);
    lookup->ticket.title = title;
    app->is_stale = true;
}

void lookup_limit(struct app *app, const char *session, const char *phone, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    lookup->advice.is_news = false;
    /* A hub limits these guesses for each number. A kiosk that is its own hub limits them all. */
    bool is_alone = app->link.state == LINK_NONE;
    if (app->link.state != LINK_OFFLINE && !(is_alone && lookup_wait_ms(app, TRIES_PHONE) > 0)) {
        lookup_count_try(app, TRIES_PHONE);
        lookup->advice = (struct lookup_advice){.reason = REASON_NONE};
        str_copy(lookup->advice.session, sizeof lookup->advice.session, session);
        str_copy(lookup->question, sizeof lookup->question, phone);
        send_question(app, LOOKUP_BY_LIMIT, effects);
    }
}

void lookup_elsewhere(struct app *app, const char *session, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    if (app->link.state == LINK_ONLINE) {
        lookup->advice = (struct lookup_advice){.reason = REASON_NONE};
        str_copy(lookup->advice.session, sizeof lookup->advice.session, session);
        (void)snprintf(lookup->question, sizeof lookup->question,
                       "{\"ask\":\"elsewhere\",\"session\":\"%s\"}", session);
        send_question(app, LOOKUP_BY_SESSION, effects);
    }
}

void lookup_turns(struct app *app, const struct session_info *session, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    lookup->turns.is_known &= str_equal(lookup->turns.session, session->id);
    lookup->turns.pool_left = session->facts.pool_left;
    str_copy(lookup->turns.session, sizeof lookup->turns.session, session->id);
    (void)snprintf(lookup->question, sizeof lookup->question,
                   "{\"ask\":\"turns\",\"session\":\"%s\"}", session->id);
    send_question(app, LOOKUP_BY_TURNS, effects);
}

void lookup_scan(struct app *app, const char *number, const char *token, struct effects *effects)
{
    enum screen_phase phase = app_screen(app)->phase;
    if (app_is_locked(app) || app->visit.submission.state == SUBMISSION_SENT) {
        return;
    }
    /* A result is over once its visitor asks for a ticket: what is done with that would stand there
     * as theirs. */
    app_forget(app, SCREEN_RESULT);
    if (phase == SCREEN_BEFORE_VISIT || app->visit.trail.n == 1) {
        app_home(app);
    }
    app_forget(app, SCREEN_DATES);
    app_forget(app, SCREEN_NAMED);
    lookup_number(app, number, token, effects);
    app->visit.lookup.shown = SHOWN_SLIP;
    if (app_location(app)->screen != SCREEN_TICKET) {
        app_go(app, SCREEN_TICKET, number);
    }
    app->is_stale = true;
}

void lookup_refresh(struct app *app, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    enum screen_id screen = app_location(app)->screen;
    if ((screen != SCREEN_TICKET && screen != SCREEN_NAMED) || lookup->state == LOOKUP_FORGED) {
        return;
    }
    if (read_for_visitor(app)) {
        lookup->state = LOOKUP_FOUND;
    } else if (app->link.state != LINK_ONLINE) {
        lookup->ticket.is_latest = false;
    }
    ask_hub(app, effects);
    app->is_stale = true;
}

void lookup_follow(struct app *app, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    bool is_known = lookup->state == LOOKUP_FOUND || lookup->state == LOOKUP_PROVEN_ONLY;
    if (app_location(app)->screen != SCREEN_TICKET || !is_known) {
        return;
    }
    /* One question at a time: the later one would end that of staff. */
    if (lookup->is_asking || clerk_of(app)->asked != CLERK_ASKED_NOTHING) {
        lookup->is_late = true;
    } else if (app->link.state != LINK_ONLINE || lookup->ticket.is_untold ||
               lookup->ticket.is_pending) {
        lookup_refresh(app, effects);
    } else {
        /* The hub may have told more than is known here: that stands until it answers. */
        lookup->is_unattended = true;
        ask_hub(app, effects);
    }
}

/* ---- by staff who are signed in ---- */

void lookup_by_staff(struct app *app, const char *number, const char *token,
                     struct effects *effects)
{
    char copy[TICKET_SIZE]; /* it may stand in what is wiped now */
    str_copy(copy, sizeof copy, number);
    app->visit.staff.has_moved = false;
    keys_wipe(&clerk_of(app)->guest, sizeof clerk_of(app)->guest);
    app->visit.staff.who[0] = '\0';
    app_forget(app, SCREEN_TICKET);
    lookup_number(app, copy, token, effects);
    app_go(app, SCREEN_TICKET, copy);
    lookup_follow_staff(app, effects);
}

/* By what the slip says, or by what is known here; a request where neither tells. */
static bool is_booking(struct app *app, const char *number, const char *token)
{
    struct ticket said;
    struct lookup_ticket own;
    if (token[0] != '\0') {
        return token_check(app->setup.store, number, token, &said) == PROOF_FORGED ||
               said.kind == TICKET_BOOKING;
    }
    return lookup_own(app, number, &own) && own.kind == TICKET_BOOKING;
}

void lookup_scan_by_staff(struct app *app, const char *number, const char *token,
                          struct effects *effects)
{
    struct staff_state *staff = &app->visit.staff;
    if (!app->setup.store || is_booking(app, number, token)) {
        lookup_by_staff(app, number, token, effects);
        app->visit.lookup.shown = SHOWN_SLIP;
        return;
    }
    str_copy(staff->scan.number, sizeof staff->scan.number, number);
    str_copy(staff->scan.token, sizeof staff->scan.token, token);
    staff_show(app, number, effects);
}

/* There is no such matter here: a booking by its bare number, or a request from elsewhere while
 * there is no network. Its ticket's page says what is known. */
static bool is_no_matter(struct app *app)
{
    const struct clerk *clerk = clerk_of(app);
    return app_location(app)->screen == SCREEN_MATTER && !clerk->has_one &&
           !app->visit.staff.has_moved && clerk->news == CLERK_NO_NEWS &&
           app->visit.staff.scan.number[0] != '\0' &&
           str_equal(app->visit.staff.scan.number, app_location(app)->ref);
}

static void print_now(struct app *app, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    if (str_equal(clerk->slip.ticket, ticket->number)) {
        str_copy(ticket->token, sizeof ticket->token, clerk->slip.token);
        str_copy(app->visit.lookup.slip_code, NUMBER_SHORT_SIZE, clerk->slip.code);
        read_shown(app, ticket);
        submission_renew_slip(app, effects);
    }
    keys_wipe(&clerk->slip, sizeof clerk->slip);
}

void lookup_follow_staff(struct app *app, struct effects *effects)
{
    struct clerk *clerk = clerk_of(app);
    if (!clerk_is_in(clerk) || clerk->asked != CLERK_ASKED_NOTHING) {
        return;
    }
    if (is_no_matter(app)) {
        struct staff_state *staff = &app->visit.staff;
        char token[TOKEN_TEXT_SIZE];
        str_copy(token, sizeof token, staff->scan.token);
        app_forget(app, SCREEN_MATTER);
        lookup_by_staff(app, staff->scan.number, token, effects);
        keys_wipe(&staff->scan, sizeof staff->scan);
        return;
    }
    const struct lookup *lookup = &app->visit.lookup;
    if (app_location(app)->screen != SCREEN_TICKET || lookup->state == LOOKUP_FORGED) {
        return;
    }
    if (clerk->slip.ticket[0] != '\0') {
        print_now(app, effects);
    }
    if (lookup->is_late && !lookup->is_asking) {
        app->visit.lookup.is_late = false;
        lookup_follow(app, effects);
    }
    /* One question at a time: the hub is asked about the ticket first. */
    if (!lookup->is_asking && app->visit.submission.wants_token) {
        app->visit.submission.wants_token = false;
        staff_ask(app, CLERK_ASKED_SLIP, lookup->ticket.number, "", effects);
        return;
    }
    char *who = app->visit.staff.who;
    if (!lookup->is_asking && !str_equal(who, lookup->ticket.number)) {
        str_copy(who, TICKET_SIZE, lookup->ticket.number);
        staff_ask(app, CLERK_ASKED_GUEST, lookup->ticket.number, "", effects);
    }
}

/* ---- by short number ---- */

/* `hit` is NULL if the code led nowhere. */
static void finish_short(struct app *app, const struct short_code_hit *hit, struct effects *effects)
{
    char number[TICKET_SIZE], code[NUMBER_SHORT_SIZE];
    struct lookup *lookup = &app->visit.lookup;
    str_copy(code, sizeof code, lookup->number);
    wipe_memory(lookup->number, sizeof lookup->number);
    lookup->is_short_unknown = hit == NULL || !number_parse(hit->number, number);
    if (!lookup->is_short_unknown) {
        open_slip(app, number, hit->token, code, hit->token[0] == '\0' ? hit->issued_at : 0,
                  effects);
        lookup->shown = SHOWN_SLIP;
        app_go(app, SCREEN_TICKET, number);
    } else if (lookup_wait_ms(app, TRIES_SHORT) <= 0) {
        lookup_count_try(app, TRIES_SHORT);
    }
}

static void take_short(struct app *app, const json_t *answer, struct effects *effects)
{
    struct short_code_hit hit = {.issued_at = row_int(answer, "issued_at")};
    str_copy(hit.number, sizeof hit.number, row_text(answer, "number"));
    str_copy(hit.token, sizeof hit.token, row_text(answer, "token"));
    finish_short(app, &hit, effects);
}

void lookup_short(struct app *app, uint32_t short_number, struct effects *effects)
{
    struct short_code_hit hit;
    struct lookup *lookup = &app->visit.lookup;
    bool may_try = app->setup.store != NULL && lookup_wait_ms(app, TRIES_SHORT) <= 0;
    if (may_try && short_code_find(app->setup.store, find_keys(app), app->setup.station,
                                   short_number, app->setup.now, &hit)) {
        finish_short(app, &hit, effects);
    } else if (may_try && app->link.state == LINK_ONLINE) {
        (void)snprintf(lookup->question, sizeof lookup->question,
                       "{\"ask\":\"ticket\",\"short\":\"%08u\"}", (unsigned)short_number);
        send_question(app, LOOKUP_BY_SHORT, effects);
    } else {
        finish_short(app, NULL, effects);
    }
}

/* ---- answers ---- */

static void ticket_answered(struct lookup *lookup, instant now, const json_t *answer)
{
    json_t *ticket = json_object_get(answer, "ticket");
    if (json_is_true(json_object_get(answer, "forged"))) {
        lookup->state = LOOKUP_FORGED;
    } else if (json_is_object(ticket)) {
        char *json = json_dumps(ticket, JSON_COMPACT);
        if (json && take_json(json, lookup->ticket.number, now, &lookup->ticket)) {
            tell_taken_back(&lookup->ticket);
            lookup->state = LOOKUP_FOUND;
            lookup->ticket.is_latest = true;
            lookup_take_title(json_object_get(answer, "title"), &lookup->ticket.title);
        }
        if (row_text(answer, "code")[0] != '\0') {
            str_copy(lookup->slip_code, sizeof lookup->slip_code, row_text(answer, "code"));
        }
        xfree_wiped(json, json ? strlen(json) : 0);
        json = json_dumps(json_object_get(answer, "shown"), JSON_COMPACT);
        if (json) {
            str_copy(lookup->ticket.shown, sizeof lookup->ticket.shown, json);
        }
        free(json);
    } else if (reason_parse(row_text(answer, "refused")) > REASON_NONE &&
               json_array_size(json_object_get(answer, "dates")) == 0 &&
               (lookup->state != LOOKUP_FOUND ||
                !booking_has_place(booking_status_of(lookup->ticket.state)))) {
        lookup->state = LOOKUP_LOST;
        lookup->ticket.refusal = (enum reason)reason_parse(row_text(answer, "refused"));
    } else if (json_is_null(ticket) && lookup->ticket.token[0] != '\0' &&
               number_enrolment(lookup->ticket.number) == NUMBER_OF_HUB &&
               lookup->state != LOOKUP_UNVERIFIED &&
               json_array_size(json_object_get(answer, "dates")) == 0) {
        lookup->state = LOOKUP_LOST; /* No kiosk has a copy to send. */
    } else if (json_is_null(ticket) && lookup->state == LOOKUP_PROVEN_ONLY) {
        lookup->ticket.is_latest = true;
    }
}

void lookup_answered(struct app *app, const struct event *event, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    if (!lookup->is_asking || event->ask_id != lookup->ask_id) {
        return; /* whoever asked has left, or has asked something else since */
    }
    lookup->is_asking = false;
    app->is_stale = true;
    json_t *answer = json_loads(event->text, JSON_REJECT_DUPLICATES, NULL);
    if (lookup->by == LOOKUP_BY_SHORT) {
        if (app_location(app)->screen == SCREEN_TICKET_NUMBER) {
            take_short(app, answer, effects);
        }
    } else if (lookup->by == LOOKUP_BY_TURNS) {
        lookup->turns.is_known = taken_turns_parse(answer, &lookup->turns.taken);
        if (app_location(app)->screen == SCREEN_SESSION) {
            app_load(app); /* The largest party depends on the turns. */
        }
    } else if (lookup->by != LOOKUP_BY_TICKET) {
        lookup_take_advice(lookup, answer);
    } else if (json_is_object(answer)) {
        lookup_take_dates(app, json_object_get(answer, "dates"));
        ticket_answered(lookup, app->setup.now, answer);
        promise_check_ticket(app, &lookup->ticket);
        if (json_is_object(json_object_get(answer, "ticket"))) {
            lookup_take_home(app, json_object_get(answer, "station"));
            lookup_take_party(app, answer);
            lookup_restrict(app, answer);
        }
        lookup->ticket.is_unreached |=
            json_is_true(json_object_get(answer, "unreached")) && !lookup->ticket.is_taken_back;
    } else {
        lookup->ticket.is_latest = false; /* nobody has answered */
    }
    instant news_at = row_int(answer, "news_at");
    json_decref(answer);
    bool is_news_shown = news_at != 0 && app_location(app)->screen == SCREEN_TICKET &&
                         (lookup->state == LOOKUP_FOUND || lookup->state == LOOKUP_LOST);
    if (is_news_shown && lookup->is_late) {
        ask_hub(app, effects); /* She is still there, so the newer answer counts. */
    } else if (is_news_shown) {
        confirm_look(app, news_at, effects);
    } else if (lookup->is_late) {
        lookup_follow(app, effects);
    }
}
