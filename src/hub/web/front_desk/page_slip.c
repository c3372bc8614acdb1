/* 小票丢了: the slip anew, to be photographed off the screen or printed; also
 * another date or number of people, and cancelling for who cannot come. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/timetable.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/msg/work_orders.h"
#include "core/staff/administration.h"
#include "core/staff/standing.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "features/booking/slip_dates.h"
#include "features/contacts/contact.h"
#include "features/corrections/void_slip.h"
#include "features/riders/card_link.h"
#include "features/tickets/date_tally.h"
#include "hub/form/told.h"
#include "hub/web/administration/administration.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/front_desk/matter.h"
#include "hub/web/sessions/session.h"
#include "hub/web/shell/booking_tag.h"
#include "hub/web/shell/chat_text.h"
#include "service/public/short_code.h"
#include "service/public/slip_use.h"
#include "service/public/switch.h"
#include "service/public/ticket.h"
#include "service/staff_api/token.h"

/* `hint` may be NULL. */
static void begin(struct html *html, const struct session *session, const char *title,
                  const char *hint)
{
    html_begin_head(html, title);
    html_write(html, "%s</div>\n", html_some(html, "<p class=\"hint\">%s</p>", hint));
    page_outcome(html, session, NULL);
}

/* ---- the slip ---- */

static const char *say_in_full(struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

static void put_lines(struct html *html, const struct public_ticket *ticket)
{
    struct ticket_reading reading =
        public_ticket_read(html->store, &ticket->view, html->lang, html->now, html->arena);
    reading.station = ticket->station; /* The words of a promise depend on its hours. */
    const struct ticket_description *told = ticket_describe(&reading);
    for (const struct ticket_line *line = told->lines; line < told->lines + told->lines_n; line++) {
        if (line->role == LINE_TIME || line->role == LINE_FACT || line->role == LINE_SUMMARY) {
            page_put_fact(html, line->promise != NULL ? line->promise : line->label,
                          html_format(html, "%s", line->value));
        }
    }
}

/* Whoever has no place yet, or has to answer before it is theirs, does not come in vain. */
static void put_standing(struct html *html, const struct ticket_view *view, const char *qr)
{
    const char *words = NULL;
    if (view->rank > 0) {
        words = html_say(html, MSG_SLIP_WAITING, view->rank);
    } else if (booking_status_of(view->state) == BOOKING_STATUS_PROVISIONAL) {
        words = html_say(html,
                         ticket_qr_has_page(qr) ? MSG_SLIP_PROVISIONAL : MSG_SLIP_PROVISIONAL_HERE);
    } else if (view->is_offered) {
        words = booking_say(html->lang, BOOKING_STATUS_OFFERED);
    }
    struct markup until = view->is_offered && view->answer_by != 0
                              ? html_format(html, "<br>%s %s", html_say(html, MSG_OFFER_UNTIL),
                                            say_in_full(html, view->answer_by))
                              : MARKUP("");
    html_write(html, "%s", html_some(html, "<p class=\"standing\">%s%s</p>\n", words, until));
}

static struct request_status read_status(const struct html *html, const json_t *guest)
{
    struct request_standing found = {0};
    request_stands(html->store, row_text(guest, "ticket"), &found);
    return found.status;
}

/* These are only the answers that anybody may read, as on a kiosk's slip. */
static void put_answers(struct html *html, const char *ticket)
{
    struct buf json = {0};
    bool has_any = query_asked_json(html->store, store_catalogue(html->store), ticket, &json);
    json_t *pairs = has_any ? json_loads(json.data, 0, NULL) : NULL, *pair = NULL;
    const char *id = NULL;
    json_object_foreach(pairs, id, pair)
    {
        const char *question = json_string_value(json_array_get(pair, 0));
        const char *answer = json_string_value(json_array_get(pair, 1));
        if (question != NULL && answer != NULL) {
            html_fact(html, question, answer);
        }
    }
    json_decref(pairs);
    buf_fini(&json);
}

static void put_other_days(struct html *html, const char *ticket)
{
    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = 0, all = query_dates(html->store, ticket, dates);
    for (size_t i = 0; i < all; i++) {
        if (dates[i].ends_at > html->now && booking_has_place(booking_status_of(dates[i].state))) {
            dates[n++] = dates[i];
        }
    }
    if (n > 1) {
        const char *days = date_tally_say_days(dates, n, true, html->lang, html->arena);
        page_put_fact(html, html_say(html, MSG_DATES_ACCEPTED, n), html_format(html, "%s", days));
    }
}

static struct markup markup_short_code(struct html *html, const char *code)
{
    return code != nullptr ? html_format(html, "<p>%s <b class=\"short-code\">%s</b></p>",
                                         html_say(html, MSG_READ_OUT_CODE), code)
                           : MARKUP("");
}

/* What comes out of the printer, and nothing else of the page does. */
static void put_slip(struct html *html, const json_t *guest, const json_t *slip)
{
    char shown[NUMBER_SHOWN_SIZE], qr[QR_TEXT_MAX + 1];
    const char *ticket = row_text(slip, "ticket");
    const char *number = slip_dates_find_number(html->store, ticket, html->arena);
    number_show(number, shown);
    token_qr_text(html->store, ticket, row_text(slip, "token"), qr);
    public_ticket_link_language(qr, html->lang);
    html_write(html, "<div class=\"card slip\" lang=\"%s\">",
               html->lang == LANG_EN ? "en" : "zh-CN");
    struct public_ticket found;
    public_ticket_find(html->store, html->arena, ticket, "", html->now, &found);
    if (found.station != NULL) {
        html_write(html, "<p>%s</p>\n", found.station->name);
    }
    const char *title = matter_title(guest, html->lang);
    html_write(html, "<h2>%s</h2>\n",
               ticket_find_heading(&found.view, (struct text){title, title}));
    put_standing(html, &found.view, qr);
    size_t mark = html_mark(html);
    put_answers(html, ticket);
    const char *warning = told_put_facts(html, &found.view);
    if (found.station != NULL) {
        html_fact(html, html_say(html, MSG_SLIP_PHONE), found.station->phone);
    }
    struct markup facts = html_cut(html, mark);
    html_write(html, "%s<dl>", html_some(html, "<p class=\"standing\">%s</p>", warning));
    put_lines(html, &found);
    put_other_days(html, ticket);
    page_put_fact(html, html_say(html, MSG_PAGE_NUMBER), html_format(html, "%s", shown));
    enum msg use = slip_use_choose(
        html->store, store_catalogue(html->store),
        (struct slip_use){.request = found.view.is_request ? found.view.programme : nullptr,
                          .has_qr = true,
                          .has_token = row_text(slip, "token")[0] != '\0',
                          .is_over = !request_is_open(found.view.status.state),
                          .is_unrated = found.view.status.is_unrated});
    const char *code = short_code_show(html->arena, row_text(slip, "code"));
    html_write(html, "</dl>\n%s%s<dl class=\"told\">%s</dl><p class=\"use\">%s</p></div>\n",
               markup_code(html, qr, html_say(html, MSG_COUNTER_SLIP_CODE)),
               markup_short_code(html, code), facts, html_say(html, use));
}

/* What staff paste into a chat with a resident who is not at the desk. It names no matter. */
static void put_message(struct html *html, const json_t *slip, enum lang lang)
{
    char qr[QR_TEXT_MAX + 1];
    struct public_ticket found;
    struct arena *arena = html->arena;
    const char *ticket = row_text(slip, "ticket"), *token = row_text(slip, "token");
    const char *code = short_code_show(arena, row_text(slip, "code"));
    public_ticket_find(html->store, arena, ticket, "", html->now, &found);
    if (code == nullptr || found.station == nullptr) {
        return;
    }
    token_qr_text(html->store, ticket, token, qr);
    public_ticket_link_language(qr, lang);
    bool has_link = token[0] != '\0' && public_switch_reaches_tickets(html->store);
    const char *phone = found.station->phone;
    const char *text =
        text_fmt(arena, lang, MSG_NOTED_CALL_MESSAGE, text_in(found.station->name, lang), code);
    if (has_link) {
        text = chat_text_add(html, text,
                             text_fmt(arena, lang, MSG_NOTED_CALL_MESSAGE_LINK, (const char *)qr));
    }
    if (phone != nullptr && phone[0] != '\0') {
        text =
            chat_text_add(html, text, text_fmt(arena, lang, MSG_NOTED_CALL_MESSAGE_PHONE, phone));
    }
    chat_text_put(html, (struct chat_text){.title = MSG_NOTED_CALL_SEND,
                                           .id = "resident-message",
                                           .text = text,
                                           .hint = html_say(html, MSG_NOTED_CALL_SEND_HINT)});
}

/* ---- what else can be done for them ---- */

static bool may_cancel(const struct html *html, const json_t *guest, const json_t *held)
{
    if (row_int(guest, "is_request") != 0) {
        struct request_status status = read_status(html, guest);
        return request_offers(&status, OP_WITHDRAW, MOVER_VISITOR);
    }
    return row_int(held, "may_cancel") != 0;
}

static void put_cancel(struct html *html, const json_t *guest)
{
    bool is_request = row_int(guest, "is_request") != 0;
    html_write(html, "<details><summary>%s</summary><p>%s</p>\n",
               html_say(html, is_request ? MSG_TICKET_WITHDRAW : MSG_TICKET_CANCEL),
               html_say(html, is_request ? MSG_TICKET_SURE_WITHDRAW : MSG_COUNTER_CANCEL_EFFECT));
    html_form(html, "/cancel", "move");
    html_hidden(html, "ticket", row_text(guest, "ticket"));
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_submit(html, html_say(html, is_request ? MSG_TICKET_DO_WITHDRAW : MSG_COUNTER_DO_CANCEL),
                NULL);
    html_write(html, "</details>\n");
}

/* The station's reason could reveal what a confidential booking is for. */
static const char *say_cancelled(struct html *html, const struct desk_date *date, bool may_know_why)
{
    const char *when = say_in_full(html, date->changed_at);
    if (date->status == BOOKING_STATUS_CALLED_OFF) {
        const char *off = html_say(html, MSG_ATTENDANCE_CALLED_OFF, when);
        struct text why = catalogue_session_why(store_catalogue(html->store), date->session);
        return may_know_why && !text_is_empty(why)
                   ? arena_printf(html->arena, "%s · %s", off, text_in(why, html->lang))
                   : off;
    }
    return date->status == BOOKING_STATUS_LAPSED
               ? when
               : html_say(html,
                          date->is_changed_by_staff ? MSG_ATTENDANCE_CANCELLED_BY_STAFF
                                                    : MSG_ATTENDANCE_CANCELLED,
                          when);
}

static void put_drop(struct html *html, const struct desk_date *date)
{
    struct ticket_reading reading = {
        .view = {.starts_at = date->starts_at, .ends_at = date->ends_at},
        .may_move = true,
        .way = WAY_DESK,
        .now = html->now};
    str_copy(reading.view.state, sizeof reading.view.state, booking_status_word(date->status));
    if (!booking_is_open(date->status) || !ticket_offers(&reading, HOLDER_CANCEL)) {
        return;
    }
    html_write(html, "<details class=\"drop\"><summary class=\"btn little\">%s</summary>",
               html_say(html, MSG_DATES_LEAVE));
    html_form(html, "/cancel", "");
    html_hidden(html, "ticket", date->ticket);
    html_hidden(html, "turn", text_number(html->arena, html->now));
    html_submit(html, html_say(html, MSG_DATES_DO_LEAVE), "little danger");
    html_write(html, "</details>");
}

/* A single date is left out where the page shows its slip. */
static void put_dates(struct html *html, const json_t *guest, bool has_slip)
{
    struct desk_date dates[BOOKING_DATES_MAX];
    const char *ticket = row_text(guest, "ticket");
    size_t n = slip_dates_list(html->store, ticket, html->now, html->arena, dates);
    if (n == 0 || (n == 1 && has_slip)) {
        return;
    }
    html_card_begin(html, (struct web_card){html_say(html, MSG_ATTENDANCE_DATES), .id = "dates"});
    html_write(html, "<ul class=\"rows\">\n");
    for (const struct desk_date *date = dates; date < dates + n; date++) {
        struct markup when =
            html_format(html, "%s %s", text_day(html->arena, html->lang, date->starts_at),
                        own_time_say_hours(store_catalogue(html->store),
                                           (struct booked_time){date->session, date->starts_at,
                                                                date->ends_at, date->turn_at, 1},
                                           html->lang, html->arena));
        const char *why = booking_is_cancelled(date->status)
                              ? say_cancelled(html, date, row_int(guest, "is_withheld") == 0)
                              : NULL;
        html_write(html, "<li><span class=\"grow\">%s%s</span>",
                   str_equal(date->ticket, ticket)
                       ? html_format(html, "<b>%s</b>", when)
                       : html_format(html, "<a href=\"" COUNTER_ROOT "/slip/%s\">%s</a>",
                                     date->ticket, when),
                   html_some(html, "<small>%s</small>", why));
        booking_tag_put(html, date->status);
        if (n > 1 && row_int(guest, "is_withheld") == 0) {
            put_drop(html, date);
        }
        html_write(html, "</li>\n");
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

static void put_side(struct html *html, const struct member *member, const json_t *guest,
                     const json_t *held)
{
    html_card_begin(html, (struct web_card){.title = guest_say_name(html, guest)});
    const char *children =
        row_text(guest, "name")[0] != '\0' ? guest_name_children(html, guest) : "";
    struct markup names = html_format(
        html, "%s%s", children,
        html_some(html, " <span class=\"tag yellow\">%s</span>", guest_say_former(html, guest)));
    html_write(html, "%s<div class=\"body line\">",
               html_some(html, "<p class=\"body\">%s</p>", names));
    if (row_int(guest, "is_request") != 0) {
        html_write(html, "<a href=\"" COUNTER_ROOT "/matter/%s#matter\">%s</a>",
                   row_text(guest, "ticket"), html_say(html, MSG_COUNTER_SLIP_MATTER));
    } else {
        guest_put_end(html, guest, true);
    }
    bool is_linked = row_int(guest, "lacks_contact") != 0 || row_int(guest, "may_add_contact") != 0;
    bool has_contact =
        row_text(guest, "phone_end")[0] != '\0' ||
        (!is_linked && row_int(guest, "is_known") != 0 && row_int(held, "may_rename") != 0);
    if (has_contact && contact_may_correct(html->store, member, row_text(guest, "ticket"))) {
        html_write(html, "%s", markup_correct_phone(html, row_text(guest, "ticket")));
    }
    if (card_link_is_offered(html->store, row_text(guest, "ticket"))) {
        html_write(html, "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/" CARD_LINK_PATH "%s\">%s</a>",
                   row_text(guest, "ticket"), html_say(html, MSG_CARD_LINK_TITLE));
    }
    if (admin_may(member, member->station)) {
        html_write(html, "<a href=\"" COUNTER_ROOT ADMIN_ROOT "/log?about=%s\">%s</a>",
                   row_text(guest, "ticket"), html_say(html, MSG_LOOKS_OF_TICKET));
    }
    html_write(html, "</div>\n");
    page_rebook(html, held, guest);
    if (row_int(guest, "is_withheld") == 0 && may_cancel(html, guest, held)) {
        put_cancel(html, guest);
    }
    html_card_end(html);
    if (json_is_object(held)) {
        page_put_phone_changes(html, row_text(guest, "ticket"));
    }
    if (row_int(guest, "is_request") == 0 && row_int(guest, "is_withheld") == 0) {
        page_put_tries(html, row_text(guest, "ticket"));
    }
}

/* Nobody needs a slip of what does not take place for them. */
static bool is_void(const json_t *guest)
{
    const char *state = row_text(guest, "status");
    return request_state_of(state) == REQUEST_WITHDRAWN ||
           booking_is_cancelled(booking_status_of(state));
}

void page_slip(struct html *html, const struct session *session, const struct member *member,
               const struct slip_answers *answers, const char *ticket)
{
    char shown[NUMBER_SHOWN_SIZE];
    const json_t *guest = answers->guest, *slip = answers->slip;
    bool is_withheld = row_int(guest, "is_withheld") != 0;
    if (!json_is_object(guest) || (!json_is_object(slip) && !is_withheld)) {
        number_show(ticket, shown);
        begin(html, session, text_fmt(html->arena, html->lang, MSG_COUNTER_NO_SLIP, shown), NULL);
        html_write(html, "<p class=\"card empty\">%s</p>\n",
                   html_say(html, MSG_COUNTER_NO_SLIP_HINT));
        return;
    }
    if (is_void(guest) || is_withheld) {
        begin(html, session, matter_title(guest, html->lang),
              is_withheld ? html_say(html, MSG_ATTENDANCE_WITHHELD) : NULL);
        page_put_moved_up(html, session, member->station, row_text(answers->held, "session"));
        html_write(html, "<div class=\"stack\">");
        put_side(html, member, guest, answers->held);
        put_dates(html, guest, false);
        html_write(html, "</div>\n");
        return;
    }
    /* Staff also come here to cancel a booking or to change it. */
    bool is_request = row_int(guest, "is_request") != 0;
    begin(html, session,
          text_get(html->lang, is_request ? MSG_NOTED_CALL_CODE_LINK : MSG_SESSIONS_BOOKING_TITLE),
          text_get(html->lang, MSG_COUNTER_SLIP_HINT));
    html_write(html, "<div class=\"cols\">");
    enum lang staffs = html->lang;
    enum lang holders = row_int(guest, "is_in_english") != 0 ? LANG_EN : staffs;
    html->lang = holders;
    put_slip(html, guest, slip);
    html->lang = staffs;
    /* Without a script the browser's own menu prints it. */
    struct web_button print = {html_say(html, MSG_COUNTER_SLIP_PRINT), .classes = "primary print",
                               .more = ATTRIBUTES(" type=\"button\" hidden")};
    html_write(html, "<div class=\"stack\">%s\n", markup_button(html, print));
    if (is_request) {
        put_message(html, slip, holders);
    }
    if (row_text(slip, "token")[0] == '\0') {
        html_notice(html, "", html_say(html, MSG_COUNTER_SLIP_NO_WORD));
    } else if (void_slip_is_allowed(html->store, member, ticket)) {
        html_button(html, (struct web_button){html_say(html, MSG_VOID_SLIP_LINK),
                                              .href = html_address(html->arena,
                                                                   COUNTER_ROOT COUNTER_LEDGER
                                                                   "/" VOID_SLIP_PATH "%s",
                                                                   ticket)});
    }
    html_write(html, "%s", answers->event_answers);
    put_side(html, member, guest, answers->held);
    put_dates(html, guest, true);
    html_write(html, "</div></div>\n");
}
