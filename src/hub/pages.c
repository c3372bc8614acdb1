#include "hub/pages.h"

#include <string.h>

#include "base/buf.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/staffing.h"
#include "core/domain/booking.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/i18n/door.h"
#include "core/i18n/text.h"
#include "core/store/query.h"
#include "features/escalation/promise.h"
#include "service/staff_api/token.h"

/* One page being written. */
struct writer {
    struct arena *arena;
    struct buf out;
    instant now;
    const char *number;                        /* as on the slip */
    struct slip_date dates[BOOKING_DATES_MAX]; /* for who holds the slip */
    size_t dates_n;
    const char *phone_to_ring; /* set if no staff can learn of the request in time */
};

static const char style[] =
    "body{margin:0;background:#f4f2ec;color:#17211d;font:1.05rem/1.5 system-ui,sans-serif}"
    "header{background:#0b5945;color:#fff;padding:1rem;font-weight:bold}"
    "main{max-width:34rem;margin:0 auto;padding:1rem}"
    "h1{font-size:1.7rem;line-height:1.25;margin:.2rem 0}"
    "dl{background:#fff;border:1px solid #858178;border-radius:.6rem;padding:.4rem 1rem;margin:1rem 0}"
    "dt{color:#414c46;margin-top:.5rem}dd{margin:0 0 .5rem;font-size:1.25rem;font-weight:bold}"
    "p{margin:.6rem 0}.en{display:block;color:#414c46;font-size:.95rem;font-weight:normal}"
    "header .en{color:#fff}.late{border-left:.5rem solid #99101a;background:#fce7e5;padding:.6rem}"
    "footer{color:#414c46;font-size:.95rem}";

/* Chinese, then English on a line of its own. */
static void put_both(struct writer *writer, const char *zh, const char *en)
{
    buf_put_html(&writer->out, zh);
    if (!str_equal(zh, en)) {
        buf_puts(&writer->out, "<span class=\"en\" lang=\"en\">");
        buf_put_html(&writer->out, en);
        buf_puts(&writer->out, "</span>");
    }
}

static void put_message(struct writer *writer, enum msg msg)
{
    put_both(writer, text_get(LANG_ZH, msg), text_get(LANG_EN, msg));
}

static void put_term(struct writer *writer, enum msg label)
{
    buf_puts(&writer->out, "<dt>");
    put_message(writer, label);
    buf_puts(&writer->out, "</dt><dd>");
}

static void put_term_end(struct writer *writer)
{
    buf_puts(&writer->out, "</dd>\n");
}

static void put_word(struct writer *writer, const char *group, const char *word)
{
    const char *zh = text_word(LANG_ZH, group, word);
    const char *en = text_word(LANG_EN, group, word);
    put_both(writer, zh != NULL ? zh : word, en != NULL ? en : word);
}

static void put_filled(struct writer *writer, enum msg msg, const char *zh, const char *en)
{
    put_both(writer, text_fmt(writer->arena, LANG_ZH, msg, zh),
             text_fmt(writer->arena, LANG_EN, msg, en));
}

/* "Wed 25 Nov 9:00", without today and tomorrow: a page may be looked at later. */
static const char *moment(struct writer *writer, enum lang lang, instant at)
{
    return arena_printf(writer->arena, "%s %s", text_day(writer->arena, lang, at),
                        text_clock(writer->arena, at));
}

static void put_head(struct writer *writer)
{
    buf_puts(&writer->out, "<!doctype html>\n<html lang=\"zh-CN\"><head><meta charset=\"utf-8\">"
                           "<meta name=\"viewport\" content=\"width=device-width\">"
                           "<meta name=\"robots\" content=\"noindex\"><title>");
    buf_put_html(&writer->out, text_get(LANG_ZH, MSG_PAGE_TITLE));
    buf_printf(&writer->out, "</title><style>%s</style></head>\n<body><header>", style);
    put_message(writer, MSG_PAGE_TITLE);
    buf_puts(&writer->out, "</header><main>\n");
}

static void finish(struct writer *writer, int status, struct hub_page *out)
{
    buf_puts(&writer->out, "<footer><p>");
    put_message(writer, MSG_PAGE_PRIVATE);
    buf_puts(&writer->out, "</p><p>");
    put_filled(writer, MSG_PAGE_AS_OF, moment(writer, LANG_ZH, writer->now),
               moment(writer, LANG_EN, writer->now));
    buf_puts(&writer->out, "</p></footer></main></body></html>\n");
    *out = (struct hub_page){
        .status = status, .html = arena_strndup(writer->arena, writer->out.data, writer->out.len)};
    buf_fini(&writer->out);
}

/* A page that says one thing and what to do about it. */
static void write_notice(struct writer *writer, int status, enum msg what, enum msg hint,
                         struct hub_page *out)
{
    put_head(writer);
    buf_puts(&writer->out, "<h1>");
    put_message(writer, what);
    buf_puts(&writer->out, "</h1><p>");
    put_message(writer, hint);
    buf_puts(&writer->out, "</p>\n");
    finish(writer, status, out);
}

/* ---- a ticket ---- */

/* What it is for, neutral where it is confidential; shown only to who holds the slip. */
static void put_title(struct writer *writer, const struct catalogue *catalogue,
                      const struct ticket_view *view)
{
    if (catalogue == NULL) {
        return;
    }
    struct text text = catalogue_programme(catalogue, view->is_request, view->programme);
    if (!text_is_empty(text)) {
        buf_puts(&writer->out, "<h1>");
        put_both(writer, text_in(text, LANG_ZH), text_in(text, LANG_EN));
        buf_puts(&writer->out, "</h1>\n");
    }
}

static void put_booking(struct writer *writer, const struct ticket_view *view)
{
    const char *span = text_span(writer->arena, view->starts_at, view->ends_at);
    bool is_called_off = str_equal(view->state, "called_off");
    put_term(writer, is_called_off ? MSG_TICKET_WAS : MSG_PAGE_WHEN);
    put_both(writer,
             arena_printf(writer->arena, "%s %s", text_day(writer->arena, LANG_ZH, view->starts_at),
                          span),
             arena_printf(writer->arena, "%s %s", text_day(writer->arena, LANG_EN, view->starts_at),
                          span));
    put_term_end(writer);
    if (view->turn_at != 0) {
        put_term(writer, MSG_BOOKED_TURN);
        put_both(writer, text_clock(writer->arena, view->turn_at),
                 text_clock(writer->arena, view->turn_at));
        put_term_end(writer);
    }
    if (view->was_at != 0 && !is_called_off) {
        put_term(writer, MSG_TICKET_WAS);
        put_both(writer, moment(writer, LANG_ZH, view->was_at),
                 moment(writer, LANG_EN, view->was_at));
        put_term_end(writer);
    }
    if (view->is_offered && view->answer_by > writer->now) {
        put_term(writer, MSG_OFFER_UNTIL);
        put_both(writer, moment(writer, LANG_ZH, view->answer_by),
                 moment(writer, LANG_EN, view->answer_by));
        put_term_end(writer);
    }
    const char *seats = text_number(writer->arena, view->guests > 0 ? view->guests : view->seats);
    put_term(writer, MSG_PAGE_SEATS);
    put_filled(writer, MSG_PAGE_SEATS_N, seats, seats);
    put_term_end(writer);
    if (view->rank > 0) {
        const char *place = text_number(writer->arena, view->rank);
        put_term(writer, MSG_PAGE_PLACE);
        put_filled(writer, MSG_PAGE_PLACE_N, place, place);
        put_term_end(writer);
    }
}

/* When somebody comes, and, for who holds the slip, what they say at the door. */
static void put_agreed(struct writer *writer, const struct ticket_view *view, bool has_slip)
{
    const char *span = text_span(writer->arena, view->agreed_at, view->agreed_until);
    if (view->agreed_at == 0) {
        return;
    }
    put_term(writer, MSG_TICKET_AGREED);
    put_both(writer,
             arena_printf(writer->arena, "%s %s", text_day(writer->arena, LANG_ZH, view->agreed_at),
                          span),
             arena_printf(writer->arena, "%s %s", text_day(writer->arena, LANG_EN, view->agreed_at),
                          span));
    put_term_end(writer);
    if (has_slip && view->door_word[0] != '\0') {
        put_term(writer, MSG_TICKET_DOOR_WORD);
        put_both(writer, view->door_word, door_word_in(writer->arena, LANG_EN, view->door_word));
        put_term_end(writer);
    }
}

/* What its due time promises, for who holds the slip; NULL: not known, or not to be told. */
static const struct urgency *find_promise(const struct catalogue *catalogue,
                                          const struct ticket_view *view)
{
    const struct request_kind *kind =
        catalogue != NULL ? catalogue_find_request(catalogue, view->programme) : NULL;
    const struct urgency *urgency = kind != NULL && !request_is_discreet(catalogue, kind)
                                        ? request_find_urgency(kind, view->urgency)
                                        : NULL;
    for (size_t i = 0; urgency != NULL && i < view->events_len; i++) {
        if (str_equal(view->events[i].kind, op_kind_word(OP_DELAY))) {
            return NULL;
        }
    }
    return view->agreed_at == 0 ? urgency : NULL;
}

static void put_request(struct writer *writer, const struct ticket_view *view,
                        const struct urgency *promise)
{
    bool is_closed = view->closed_at != 0;
    instant at = is_closed ? view->closed_at : view->due_at;
    if (at == 0) {
        return;
    }
    if (writer->phone_to_ring != NULL) {
        put_term(writer, MSG_RESULT_UNREACHED);
        buf_puts(&writer->out, "<a href=\"tel:");
        buf_put_html(&writer->out, writer->phone_to_ring);
        buf_puts(&writer->out, "\">");
        buf_put_html(&writer->out, writer->phone_to_ring);
        buf_puts(&writer->out, "</a>");
        put_term_end(writer);
        return;
    }
    put_term(writer, is_closed ? MSG_PAGE_CLOSED : MSG_PAGE_DUE);
    if (is_closed) {
        put_both(writer, moment(writer, LANG_ZH, at), moment(writer, LANG_EN, at));
    } else {
        put_filled(writer, MSG_PAGE_DUE_BY, moment(writer, LANG_ZH, at),
                   moment(writer, LANG_EN, at));
    }
    if (!is_closed && promise != NULL) {
        buf_puts(&writer->out, "<br>");
        put_both(writer, text_in(promise->promise, LANG_ZH), text_in(promise->promise, LANG_EN));
    }
    put_term_end(writer);
}

static bool is_overdue(const struct ticket_view *view, const struct urgency *promise, instant now)
{
    int state = request_state_parse(view->state);
    if (promise != NULL && promise->is_arrival && state == REQUEST_WORKING) {
        return false; /* somebody has come */
    }
    return view->is_request && state >= 0 &&
           request_is_overdue((enum request_state)state, view->due_at, view->closed_at, now) &&
           view->closed_at == 0;
}

/* Why it is not as the slip says; shown only to who holds that. */
static void put_session_why(struct writer *writer, const struct catalogue *catalogue,
                            const struct ticket_view *view)
{
    struct text why = {0};
    if (catalogue != NULL) {
        why = catalogue_session_why(catalogue, view->session);
    }
    if (!text_is_empty(why)) {
        buf_puts(&writer->out, "<p class=\"late\">");
        put_both(writer, text_in(why, LANG_ZH), text_in(why, LANG_EN));
        buf_puts(&writer->out, "</p>\n");
    }
}

/* The latest reply of staff, for the holder of the slip. */
static void put_reply(struct writer *writer, const struct catalogue *catalogue,
                      const struct ticket_view *view)
{
    const struct request_kind *kind =
        catalogue != NULL ? catalogue_find_request(catalogue, view->programme) : NULL;
    size_t n = kind != NULL && !request_is_discreet(catalogue, kind) ? view->events_len : 0;
    while (n > 0 && !str_equal(view->events[n - 1].kind, op_kind_word(OP_REPLY))) {
        n--;
    }
    if (n > 0) {
        put_term(writer, MSG_EVENT_REPLY);
        buf_put_html(&writer->out, view->events[n - 1].note);
        put_term_end(writer);
    }
}

static void put_dates(struct writer *writer)
{
    if (writer->dates_n < 2) {
        return;
    }
    const char *n = text_number(writer->arena, (int64_t)writer->dates_n);
    buf_puts(&writer->out, "<h2>");
    put_filled(writer, MSG_DATES_COUNT, n, n);
    buf_puts(&writer->out, "</h2><dl>\n");
    for (size_t i = 0; i < writer->dates_n; i++) {
        const struct slip_date *date = &writer->dates[i];
        buf_puts(&writer->out, "<dt>");
        put_both(writer, moment(writer, LANG_ZH, date->starts_at),
                 moment(writer, LANG_EN, date->starts_at));
        buf_puts(&writer->out, "</dt><dd>");
        put_word(writer, "booking_state",
                 booking_told_word(date->state, date->ends_at, writer->now));
        const char *seats = text_number(writer->arena, date->seats);
        put_filled(writer, MSG_SESSION_PARTY_COUNT, seats, seats);
        put_term_end(writer);
    }
    buf_puts(&writer->out, "</dl>\n");
}

static void write_ticket(struct writer *writer, const struct catalogue *catalogue,
                         const struct ticket_view *view, struct hub_page *out)
{
    char shown[NUMBER_SHOWN_SIZE];
    const char *state =
        view->is_request ? view->state : booking_told_word(view->state, view->ends_at, writer->now);
    if (view->is_offered && str_equal(state, booking_state_word(BOOKING_BOOKED))) {
        state = "offered";
    }
    number_show(writer->number, shown);
    put_head(writer);
    put_title(writer, catalogue, view);
    buf_puts(&writer->out, "<dl>\n");
    put_term(writer, MSG_PAGE_NUMBER);
    buf_put_html(&writer->out, shown);
    put_term_end(writer);
    put_term(writer, MSG_PAGE_STATE);
    if (view->events_len > 0 &&
        str_equal(view->events[view->events_len - 1].kind, op_kind_word(OP_COLLECT))) {
        put_message(writer, MSG_NAMED_OUT);
    } else {
        put_word(writer, view->is_request ? "request_state" : "booking_state", state);
    }
    put_term_end(writer);
    if (view->is_request) {
        put_agreed(writer, view, catalogue != NULL);
        put_request(writer, view, find_promise(catalogue, view));
        put_reply(writer, catalogue, view);
    } else {
        put_booking(writer, view);
    }
    buf_puts(&writer->out, "</dl>\n");
    if (catalogue != NULL && view->agreed_at != 0 && view->door_word[0] != '\0') {
        buf_puts(&writer->out, "<p>");
        put_message(writer, MSG_TICKET_DOOR_WORD_HINT);
        buf_puts(&writer->out, "</p>\n");
    }
    put_session_why(writer, catalogue, view);
    if (writer->phone_to_ring == NULL &&
        is_overdue(view, find_promise(catalogue, view), writer->now)) {
        buf_puts(&writer->out, "<p class=\"late\">");
        put_message(writer, MSG_PAGE_OVERDUE);
        buf_puts(&writer->out, "</p>\n");
    }
    buf_puts(&writer->out, "<h2>");
    put_message(writer, MSG_PAGE_TODO);
    buf_puts(&writer->out, "</h2><p>");
    put_word(writer, view->is_request ? "page_request" : "page_booking", state);
    buf_puts(&writer->out, "</p>\n");
    put_dates(writer);
    finish(writer, 200, out);
}

/* ---- which page ---- */

struct reference {
    char number[TICKET_SIZE];
    const char *token; /* "": none */
};

/* Long enough for a number with dashes and spaces; the token is judged by who verifies it. */
static bool reference_parse(struct arena *arena, const char *text, struct reference *out)
{
    size_t len = strcspn(text, ".");
    if (len > 2 * TICKET_SIZE || !number_parse(arena_strndup(arena, text, len), out->number)) {
        return false;
    }
    out->token = text[len] == '.' ? text + len + 1 : "";
    return true;
}

/* A retired kiosk's key may be in other hands: its word alone counts for nothing. */
static enum token_proof check_token(struct store *reader, const struct reference *reference,
                                    bool is_known)
{
    struct kiosk_row kiosk;
    struct ticket ticket;
    const unsigned char *key = query_ticket_key(reader, reference->number, &kiosk);
    if (key != NULL && !kiosk.is_active && !is_known) {
        return PROOF_FORGED;
    }
    return token_check(reader, reference->number, reference->token, &ticket);
}

static bool read_ticket(struct arena *arena, struct store *reader, const char *number,
                        struct ticket_view *out)
{
    struct buf json = {0};
    bool is_known = query_ticket_json(reader, number, &json, NULL) &&
                    ticket_view_parse(json.data, arena, out) == OK;
    buf_fini(&json);
    return is_known;
}

static const char *find_phone_to_ring(struct store *reader, const struct ticket_view *view,
                                      instant now)
{
    if (!view->is_request || !str_equal(view->state, request_state_word(REQUEST_FILED))) {
        return NULL;
    }
    const struct catalogue *catalogue = store_catalogue(reader);
    /* The last event of a request that waits to be taken is what made it wait, unless that was only
     * a reply. */
    size_t n = view->events_len;
    while (n > 0 && str_equal(view->events[n - 1].kind, op_kind_word(OP_REPLY))) {
        n--;
    }
    struct untaken_request request = {.number = view->ticket,
                                      .since = n > 0 ? view->events[n - 1].at : view->created_at,
                                      .due_at = view->due_at};
    const struct station *station = promise_find_unreached(reader, catalogue, &request, now);
    return station != NULL ? staffing_find_phone(catalogue, station, now).number : NULL;
}

void page_ticket(struct arena *arena, struct store *reader, const char *reference_text, instant now,
                 struct hub_page *out)
{
    struct writer writer = {.arena = arena, .now = now};
    struct reference reference;
    struct ticket_view view;
    if (!reference_parse(arena, reference_text, &reference)) {
        write_notice(&writer, 404, MSG_PAGE_UNKNOWN, MSG_PAGE_UNKNOWN_HINT, out);
        return;
    }
    bool is_known = read_ticket(arena, reader, reference.number, &view);
    bool has_token = reference.token[0] != '\0';
    enum token_proof check =
        has_token ? check_token(reader, &reference, is_known) : PROOF_KEY_UNKNOWN;
    writer.number = reference.number;
    writer.dates_n =
        check == PROOF_GENUINE ? query_dates(reader, reference.number, writer.dates) : 0;
    if (writer.dates_n > 0) { /* also where the first was refused */
        is_known = read_ticket(arena, reader,
                               query_date_meant(writer.dates, writer.dates_n, now)->ticket, &view);
    }
    if (has_token && check == PROOF_FORGED) {
        write_notice(&writer, 403, MSG_PAGE_FORGED, MSG_PAGE_FORGED_HINT, out);
    } else if (is_known) {
        writer.phone_to_ring = find_phone_to_ring(reader, &view, now);
        write_ticket(&writer, check == PROOF_GENUINE ? store_catalogue(reader) : NULL, &view, out);
    } else if (check == PROOF_GENUINE) {
        write_notice(&writer, 200, MSG_PAGE_ON_ITS_WAY, MSG_PAGE_ON_ITS_WAY_HINT, out);
    } else {
        write_notice(&writer, 404, MSG_PAGE_UNKNOWN, MSG_PAGE_UNKNOWN_HINT, out);
    }
}

void page_too_often(struct arena *arena, instant now, struct hub_page *out)
{
    struct writer writer = {.arena = arena, .now = now};
    write_notice(&writer, 429, MSG_PAGE_TOO_OFTEN, MSG_PAGE_TOO_OFTEN_HINT, out);
}
