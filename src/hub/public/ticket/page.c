/* Puts a ticket's page together. */
#include "base/str.h"
#include "base/url.h"
#include "core/domain/request.h"
#include "core/i18n/passed_words.h"
#include "core/store/retired.h"
#include "features/requests/photos.h"
#include "hub/public/confirm/confirm.h"
#include "hub/public/files.h"
#include "hub/public/form/crisis.h"
#include "hub/public/ticket/parts.h"
#include "service/public/station_pages.h"
#include "service/staff_api/token.h"

const char *ticket_path(const struct ticket_work *work, const char *query)
{
    return arena_printf(work->visit.html.arena, "/T/%s.%s%s", work->ticket.number,
                        url_encode(work->visit.html.arena, work->ticket.token, ""), query);
}

const char *ticket_date_query(const struct ticket_work *work, const char *date)
{
    return work->ticket.dates_n > 1 ? arena_printf(work->visit.html.arena, "?date=%s&", date) : "?";
}

const char *ticket_moment(const struct html *html, instant at)
{
    return arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

void ticket_begin_fold(struct html *html, const char *icon, enum msg title, struct attributes more)
{
    html_write(html,
               "<details class=\"card fold\"%a><summary>%s<b class=\"grow\">%s</b>%s</summary>",
               more, markup_icon(html, icon), html_say(html, title),
               markup_icon_as(html, "down", "i caret"));
}

static bool is_unfollowed(const struct public_ticket *ticket)
{
    return ticket->view.status.is_following && ticket->view.status.state == REQUEST_WITHDRAWN;
}

/* The usual sentences promise a time limit, and ask for a confirmation or a reopening. */
static bool has_no_usual_sentence(const struct public_ticket *ticket)
{
    enum request_state state = ticket->view.status.state;
    return ticket->view.status.is_following ||
           (request_is_open(state) ? !public_ticket_is_timed(ticket)
                                   : ticket->view.status.is_unrated && state != REQUEST_WITHDRAWN);
}

static bool has_come_back(const struct public_ticket *ticket)
{
    const struct ticket_view *view = &ticket->view;
    return ticket->kind != NULL && view->events_len > 0 &&
           str_equal(view->events[view->events_len - 1].kind, JOB_EVENT_BACK);
}

/* The usual sentences send the visitor to a kiosk. Those that the page can do itself have a second
 * wording. */
void ticket_put_next(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const char *state = public_ticket_state(&work->ticket, html->now);
    bool may_act = work->visit.is_on && work->ticket.access == ACCESS_CODE;
    const char *next = may_act ? text_word(html->lang, "phones_next", state) : NULL;
    bool is_taken = str_equal(state, request_state_word(REQUEST_TAKEN));
    const struct wording_step *own = public_ticket_step(&work->ticket, html->now);
    if (is_unfollowed(&work->ticket)) {
        next = text_get(html->lang, MSG_WALL_UNFOLLOWED_LINE);
    } else if (own != NULL) {
        next = text_is_empty(own->line) ? NULL : text_in(own->line, html->lang);
    } else if (work->ticket.view.status.is_following && work->ticket.access != ACCESS_CODE) {
        next = text_get(html->lang, MSG_WORDING_FOOTER);
    } else if (work->ticket.view.status.is_claim_over &&
               work->ticket.view.status.state == REQUEST_REFUSED) {
        next = text_get(html->lang, MSG_PHONES_CLAIM_ENDED_HINT);
    } else if (is_taken && has_come_back(&work->ticket)) {
        next = text_get(html->lang, MSG_PASSED_TOLD_BACK);
    } else if ((is_taken &&
                request_is_overdue(REQUEST_TAKEN, work->ticket.view.due_at, html->now)) ||
               (work->ticket.view.is_request && str_equal(state, work->ticket.view.state) &&
                has_no_usual_sentence(&work->ticket))) {
        next = NULL; /* It would say, for example, that it will be done on time. */
    } else if (next == NULL) {
        next = text_word(html->lang, work->ticket.view.is_request ? "page_request" : "page_booking",
                         state);
    }
    html_write(html, "%s", html_some(html, "<p>%s</p>\n", next));
}

/* The visitor is asked to bookmark the address with `new`, and opens it again much later. */
static bool is_new(const struct ticket_work *work)
{
    instant now = work->visit.html.now;
    return route_query(work->visit.call, "new")[0] != '\0' &&
           now < work->ticket.view.created_at + HOUR_S && public_ticket_is_open(&work->ticket, now);
}

/* Anybody can write `did` into an address, so the ticket must bear it out. */
static const char *find_news(const struct ticket_work *work)
{
    static const struct {
        enum op_kind kind;
        enum msg words;
    } news[] = {{OP_CANCEL, MSG_TICKET_CANCELLED},   {OP_ACCEPT, MSG_OFFER_ACCEPTED},
                {OP_WITHDRAW, MSG_TICKET_WITHDRAWN}, {OP_CONFIRM, MSG_TICKET_CONFIRMED},
                {OP_RATE, MSG_TICKET_RATED},         {OP_REOPEN, MSG_PHONES_REOPENED}};
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    const char *did = route_query(work->visit.call, "did");
    const char *last = view->events_len > 0 ? view->events[view->events_len - 1].kind : "";
    struct request_photo *photos = NULL;
    for (size_t i = 0; i < sizeof news / sizeof news[0]; i++) {
        if (str_equal(did, op_kind_word(news[i].kind)) && str_equal(did, last)) {
            return text_get(html->lang,
                            is_unfollowed(&work->ticket) ? MSG_WALL_UNFOLLOWED : news[i].words);
        }
    }
    if (str_equal(did, op_kind_word(OP_REOPEN)) && str_equal(last, JOB_EVENT_NOT_MENDED)) {
        return text_get(html->lang, MSG_PASSED_TOLD_NOT_MENDED);
    }
    if (str_equal(did, op_kind_word(OP_VISITOR_PHOTO)) && work->ticket.kind != NULL &&
        request_photos_list(html->store, view->ticket, html->arena, &photos) > 0) {
        return text_get(html->lang, MSG_PHONES_PHOTOS_ADDED);
    }
    if (str_equal(did, op_kind_word(OP_PHOTO_REMOVE)) && work->ticket.kind != NULL &&
        request_photos_were_removed(html->store, view->ticket)) {
        return text_get(html->lang, MSG_PHOTO_REMOVE_DONE);
    }
    return is_new(work) ? text_get(html->lang, MSG_PHONES_KEEP_PAGE) : NULL;
}

const char *ticket_explain_left_out(const struct html *html, int64_t count)
{
    return text_fmt(html->arena, html->lang, MSG_PHONES_PHOTOS_REFUSED,
                    text_number(html->arena, count),
                    text_number(html->arena, REQUEST_VISITOR_PHOTOS_MAX));
}

static void put_news(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const char *error = work->error != NULL ? work->error : work->photos.error;
    int64_t left_out = 0;
    if (error == NULL && work->ticket.access == ACCESS_CODE &&
        str_to_int(route_query(work->visit.call, "left_out"), 1, PUBLIC_FILES_MAX, &left_out)) {
        error = ticket_explain_left_out(html, left_out);
    }
    if (error != NULL) {
        html_outcome(html, "bad", error);
    } else if (work->ticket.access == ACCESS_CODE) {
        html_outcome(html, "", find_news(work));
        if (is_new(work)) {
            confirm_put_skipped(&work->visit);
        }
    }
}

/* A visitor who booked by phone has no slip, and checks in with this code. */
static void put_code(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    char qr[QR_TEXT_MAX + 1];
    token_qr_text(html->store, work->ticket.number, work->ticket.token, qr);
    bool is_open = is_new(work) || str_equal(public_ticket_state(&work->ticket, html->now),
                                             booking_state_word(BOOKING_BOOKED));
    ticket_begin_fold(html, "scan", MSG_PHONES_CODE,
                      html_attributes(html, " id=\"code\"%a", html_flag(is_open, "open")));
    html_write(html, "<div class=\"body stack close centre\">%s<small>%s</small></div></details>\n",
               markup_code(html, qr, html_say(html, MSG_PHONES_CODE)),
               html_say(html, MSG_PHONES_CODE_HINT));
}

static const char *find_title(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    const char *state = public_ticket_state(&work->ticket, html->now);
    const char *title = view->is_request ? request_say(html->lang, &view->status, TOLD_RESIDENT)
                                         : text_word(html->lang, "booking_state", state);
    const struct wording_step *own = public_ticket_step(&work->ticket, html->now);
    if (own != NULL) {
        return text_in(own->name, html->lang);
    }
    bool is_collected = view->events_len > 0 && str_equal(view->events[view->events_len - 1].kind,
                                                          op_kind_word(OP_COLLECT));
    return is_collected ? text_get(html->lang, MSG_NAMED_OUT) : title != NULL ? title : state;
}

/* The catalogue gives a neutral name where the real one is confidential. */
static const char *find_subtitle(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    char *number = arena_alloc(html->arena, NUMBER_SHOWN_SIZE);
    number_show(work->ticket.number, number);
    struct text name =
        retired_find_title(html->store, view->is_request, view->programme, html->arena);
    return work->ticket.access != ACCESS_CODE || text_is_empty(name)
               ? number
               : arena_printf(html->arena, "%s · %s", text_in(name, html->lang), number);
}

/* NULL: the station has no pages. */
static const char *find_home(const struct public_visit *visit)
{
    return visit->is_on && visit->station != NULL
               ? arena_printf(visit->html.arena, STATION_PAGES_PATH "%s", visit->station->id)
               : NULL;
}

static void put_home(struct public_visit *visit, const char *home)
{
    struct html *html = &visit->html;
    html_write(html,
               "<div class=\"card\"><ul class=\"rows\">"
               "<li>%s<a class=\"open grow\" href=\"%s\">%s</a>%s</li></ul></div>\n",
               markup_icon(html, "home"), public_link(visit, home),
               html_say(html, MSG_PHONES_STATION_PAGES), markup_icon_as(html, "next", "i caret"));
}

enum route_next ticket_write_page(struct ticket_work *work, int status)
{
    struct public_visit *visit = &work->visit;
    struct html *html = &visit->html;
    bool has_code = work->ticket.access == ACCESS_CODE;
    const char *home = find_home(visit);
    bool is_new = route_query(visit->call, "new")[0] != '\0' ||
                  route_query(visit->call, "left_out")[0] != '\0';
    struct markup help = has_code && is_new ? public_crisis_format_sent(visit, work->ticket.number)
                                            : html_format(html, "%s", "");
    const char *css = arena_printf(html->arena, "%s%s", public_ticket_css,
                                   help.html[0] != '\0' ? public_crisis_css : "");
    public_page_begin(visit, &(struct public_head){.title = find_title(work),
                                                   .subtitle = find_subtitle(work),
                                                   .home = home,
                                                   .css = css});
    html_write(html, "%s", help);
    put_news(work);
    (work->ticket.view.is_request ? ticket_put_request : ticket_put_booking)(work);
    if (has_code && visit->is_on) {
        ticket_put_actions(work);
    }
    ticket_put_dates(work);
    ticket_put_history(work);
    if (has_code) {
        put_code(work);
    }
    if (home != NULL) {
        put_home(visit, home);
    }
    public_put_contact(visit);
    html_write(
        html, "<div class=\"small\">%s<p>%s</p><p>%s</p></div>\n",
        html_some(html, "<p>%s</p>", has_code ? NULL : html_say(html, MSG_PHONES_NUMBER_ONLY)),
        html_say(html, MSG_PAGE_PRIVATE),
        html_say(html, MSG_PAGE_AS_OF, ticket_moment(html, html->now)));
    return public_page_end(visit, status);
}
