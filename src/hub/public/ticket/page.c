/* Builds the public web page on which a visitor sees one ticket, which is a booking or a
 * request. */
#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/visits.h"
#include "core/i18n/passed_words.h"
#include "core/store/records/heard.h"
#include "core/store/records/retired.h"
#include "features/booking/by_phone.h"
#include "features/booking/slip_dates.h"
#include "features/requests/photos.h"
#include "features/tickets/date_tally.h"
#include "hub/form/losses.h"
#include "hub/public/confirm/confirm.h"
#include "hub/public/files.h"
#include "hub/public/form/crisis.h"
#include "hub/public/kept/kept.h"
#include "hub/public/ticket/calendar.h"
#include "hub/public/ticket/corrected.h"
#include "hub/public/ticket/parts.h"
#include "service/public/calendar_file.h"
#include "service/public/short_code.h"
#include "service/staff_api/token.h"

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

/* Returns whether the page should confirm a ticket that was just created. The URL parameters that
 * say so count only in the ticket's first hour, because visitors bookmark the URL and open it
 * later. */
static bool is_new(const struct ticket_work *work)
{
    instant now = work->visit.html.now;
    return (route_query(work->visit.call, "new")[0] != '\0' ||
            route_query(work->visit.call, "left_out")[0] != '\0') &&
           now < work->ticket.view.created_at + HOUR_S && public_ticket_is_open(&work->ticket, now);
}

/* Returns the message that confirms the booking change named by `did`, an op kind's name from the
 * URL. Returns MSG_COUNT if `did` names no such change. */
static enum msg find_words_of_change(const char *did)
{
    switch (op_kind_parse(did)) {
    case OP_REBOOK:
        return MSG_REBOOK_DONE;
    case OP_RENAME:
        return MSG_RENAME_DONE;
    case OP_ENTRUST:
        return MSG_NAMED_DONE;
    default:
        return str_equal(did, TICKET_CANCEL_SOME) ? MSG_COURSE_DROPPED : MSG_COUNT;
    }
}

/* Returns the message that confirms the action `did` (such as a rebooking) if that is the latest
 * change made from the visitor's phone, or else MSG_COUNT. These actions leave no event in the
 * ticket's history, so they are checked against the list of changes by phone. */
static enum msg find_change(const struct ticket_work *work, const char *did)
{
    const struct html *html = &work->visit.html;
    struct phone_change *changes = nullptr;
    enum msg words = find_words_of_change(did);
    size_t n = words != MSG_COUNT
                   ? by_phone_list_changes(html->store, work->ticket.number, html->arena, &changes)
                   : 0;
    int kind = words == MSG_COURSE_DROPPED ? OP_CANCEL : op_kind_parse(did);
    if (n == 0 || (int)changes[n - 1].kind != kind) {
        return MSG_COUNT;
    }
    return changes[n - 1].is_number ? MSG_RENUMBER_DONE : words;
}

/* Returns the message that confirms the visitor's last action, or NULL. The URL parameter `did`
 * names the action. Anybody can edit a URL, so the ticket's records must show that action too. */
static const char *find_news(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    const char *did = route_query(work->visit.call, "did");
    size_t n = view->events_len;
    const char *corrected = ticket_say_corrected(work);
    if (corrected != nullptr) {
        return corrected;
    }
    /* Reopening a request with a comment records two events within a second. The comment's event is
     * skipped, so that the page confirms the reopening. */
    if (n > 1 && op_kind_parse(did) == OP_ADD_WORDS &&
        op_kind_parse(view->events[n - 2].kind) == OP_REOPEN &&
        view->events[n - 1].at - view->events[n - 2].at <= 1) {
        did = view->events[--n - 1].kind;
    }
    const char *last = n > 0 ? view->events[n - 1].kind : "";
    bool has_rated = n > 1 && op_kind_parse(view->events[n - 2].kind) == OP_RATE;
    struct request_photo *photos = nullptr;
    int kind = str_equal(last, JOB_EVENT_NOT_MENDED) ? OP_REOPEN : op_kind_parse(last);
    enum msg done = kind >= 0 && kind == op_kind_parse(did)
                        ? ticket_describe_move(&work->reading, (enum op_kind)kind).done
                        : MSG_COUNT;
    done = done != MSG_COUNT ? done : find_change(work, did);
    if (done != MSG_COUNT) {
        const char *said = html_say(
            html, done == MSG_PHONES_REOPENED && has_rated ? MSG_PHONES_RATED_REOPENED : done);
        bool has_comment = n < view->events_len;
        return has_comment
                   ? arena_printf(html->arena, "%s %s", said, html_say(html, MSG_ADDITION_DONE))
                   : said;
    }
    if (str_equal(did, op_kind_word(OP_VISITOR_PHOTO)) && work->has_photos &&
        request_photos_list(html->store, view->ticket, html->arena, &photos) > 0) {
        return html_say(html, MSG_PHONES_PHOTOS_ADDED);
    }
    if (str_equal(did, op_kind_word(OP_PHOTO_REMOVE)) && work->has_photos &&
        request_photos_were_removed(html->store, view->ticket)) {
        return html_say(html, MSG_PHOTO_REMOVE_DONE);
    }
    return is_new(work) ? html_say(html, MSG_PHONES_KEEP_PAGE) : nullptr;
}

const char *ticket_explain_left_out(const struct html *html, int64_t count)
{
    return html_say(html, MSG_PHONES_PHOTOS_REFUSED, text_number(html->arena, count),
                    text_number(html->arena, REQUEST_VISITOR_PHOTOS_MAX));
}

static void put_news(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const char *error = work->error != nullptr ? work->error : work->photos.error;
    int64_t left_out = 0;
    if (error == nullptr && work->ticket.access == ACCESS_CODE &&
        str_to_int(route_query(work->visit.call, "left_out"), 1, PUBLIC_FILES_MAX, &left_out)) {
        error = ticket_explain_left_out(html, left_out);
    }
    if (error != nullptr) {
        html_outcome(html, "bad", error);
    } else if (work->ticket.access == ACCESS_CODE) {
        html_outcome(html, "", find_news(work));
        if (is_new(work)) {
            confirm_put_skipped(&work->visit);
            work->has_lost_turn =
                losses_put(html, &work->ticket.view, route_query(work->visit.call, "wanted"),
                           route_query(work->visit.call, "missed"), MSG_TURN_GONE);
        }
    }
}

static struct markup make_short_code(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    char code[NUMBER_SHORT_SIZE];
    slip_code_write_for_token(html->store, (struct slip_keys){.hub = work->visit.call->host->keys},
                              work->ticket.number, work->ticket.token, code);
    return html_some(html, "<b>%s</b>", short_code_say(html->arena, html->lang, code));
}

static struct markup make_code(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    char qr[QR_TEXT_MAX + 1];
    token_qr_text(html->store, work->ticket.number, work->ticket.token, qr);
    return html_format(html, "%s%s", markup_code(html, qr, html_say(html, MSG_PHONES_CODE)),
                       make_short_code(work));
}

static bool is_held(const char *state)
{
    return !booking_is_cancelled(booking_status_of(state));
}

/* One printed slip can cover bookings for several dates. Of those that are not cancelled, returns
 * the first that has not ended, or else the last, or NULL. */
static const struct slip_date *find_held(const struct ticket_work *work)
{
    const struct slip_date *next = nullptr;
    for (size_t i = 0; i < work->ticket.dates_n; i++) {
        const struct slip_date *date = &work->ticket.dates[i];
        if (is_held(date->state)) {
            next = next != nullptr && next->ends_at > work->visit.html.now ? next : date;
        }
    }
    return next;
}

/* One printed slip can cover bookings for several dates. Returns the slip's next booking (or its
 * last, if all have ended), or NULL if there is none or the page already shows that booking. */
static const struct slip_date *find_other_date(const struct ticket_work *work)
{
    const struct slip_date *next = find_held(work);
    return next != nullptr && !str_equal(next->ticket, work->ticket.view.ticket) ? next : nullptr;
}

static struct date_tally count_dates(const struct ticket_work *work)
{
    return date_tally_count(work->ticket.dates, work->ticket.dates_n, work->visit.html.now);
}

/* Returns the text `first`, followed by the receipt's dates that come after the one starting at
 * `starts_at`. */
static const char *add_later_dates(const struct ticket_work *work, const char *first,
                                   instant starts_at)
{
    const struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    size_t i = 0;
    while (i < ticket->dates_n && ticket->dates[i].starts_at <= starts_at) {
        i++;
    }
    const char *const parts[] = {first, date_tally_say_times(ticket->dates + i, ticket->dates_n - i,
                                                             ticket->view.turn_at == 0, html->lang,
                                                             html->arena)};
    return parts[1][0] != '\0' ? text_join(html->arena, html->lang, parts, 2) : first;
}

/* Returns the line with the ticket's date. `is_alone` means that the ticket's status is not shown
 * beside the line; a booking without a seat (a waitlisted one, say) then gets its status appended,
 * so that a screenshot of the line does not look like a confirmed booking. */
static const char *say_date(const struct ticket_work *work, bool is_alone)
{
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    if (view->is_request && view->agreed_until > html->now &&
        view->status.passed != PASSED_FINISHED) {
        return html_say(
            html, MSG_PHONE_AGREED,
            arena_printf(html->arena, "%s %s",
                         text_day_near(html->arena, html->lang, view->agreed_at, html->now),
                         text_span(html->arena, view->agreed_at, view->agreed_until)));
    }
    if (view->is_request) {
        return html_say(html, MSG_KEPT_FILED, ticket_moment(html, view->created_at));
    }
    struct date_tally tally = count_dates(work);
    const struct slip_date *next = find_other_date(work);
    bool is_other = next != nullptr;
    enum booking_status status = booking_status_of(is_other ? next->state : view->state);
    const char *more = nullptr;
    if (tally.held > 1 && is_alone) {
        return arena_printf(html->arena, "%s · %s",
                            date_tally_say_count(tally, html->lang, html->arena),
                            date_tally_say_times(work->ticket.dates, work->ticket.dates_n,
                                                 view->turn_at == 0, html->lang, html->arena));
    }
    if (tally.held > 1) {
        more = date_tally_say_count(tally, html->lang, html->arena);
    } else if (is_alone && !booking_has_place(status)) {
        more = booking_say(html->lang, status);
    }
    instant at = is_other ? next->starts_at
                          : own_time_find(work->reading.catalogue, BOOKED_TIME(view)).comes_at;
    const char *date =
        at != 0 ? ticket_moment(html, at) : text_day(html->arena, html->lang, view->starts_at);
    if (tally.held > 1) {
        date = add_later_dates(work, date, is_other ? next->starts_at : view->starts_at);
    }
    return more != nullptr ? arena_printf(html->arena, "%s · %s", date, more) : date;
}

/* Returns whether the ticket is a valid booking that is still open. The page then shows the QR code
 * expanded, because a visitor who booked on a phone needs the code to check in. */
static bool needs_code(const struct ticket_work *work, const struct ticket_description *told)
{
    return !work->ticket.view.is_request && told->is_open && told->tone == TICKET_GOOD;
}

static void put_code(struct ticket_work *work, const struct ticket_description *told)
{
    struct html *html = &work->visit.html;
    bool is_open = needs_code(work, told);
    ticket_begin_fold(html, "scan", MSG_PHONES_CODE,
                      html_attributes(html, " id=\"code\"%a", html_flag(is_open, "open")));
    html_write(html, "<div class=\"body stack close centre\">%s<small>%s</small></div></details>\n",
               make_code(work), html_say(html, MSG_PHONES_CODE_HINT));
}

static void put_calendar(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    if (!calendar_file_is_offered(&work->ticket, html->now)) {
        return;
    }
    if (ticket_is_in_wechat(&work->visit)) {
        ticket_begin_fold(html, "calendar", MSG_TO_CALENDAR_ADD, ATTRIBUTES(""));
        html_write(html, "<p class=\"body\">%s</p></details>\n",
                   html_say(html, MSG_TO_CALENDAR_WECHAT));
    } else {
        html_button(html, (struct web_button){
                              html_say(html, MSG_TO_CALENDAR_ADD), "calendar",
                              .href = public_link(&work->visit, ticket_path(work, "?calendar=1"))});
    }
}

/* Returns the page's subtitle: the ticket number, plus the name of the event or request if the URL
 * has the ticket's signed token. A ticket number alone can be guessed, so it does not reveal the
 * name. retired_find_title returns a neutral name for a confidential service. */
static struct markup make_subtitle(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    char *number = arena_alloc(html->arena, NUMBER_SHOWN_SIZE);
    number_show(slip_dates_find_number(html->store, work->ticket.number, html->arena), number);
    struct text name = ticket_find_heading(
        view, retired_find_title(html->store, view->is_request, view->programme, html->arena));
    return work->ticket.access != ACCESS_CODE || text_is_empty(name)
               ? html_format(html, "%s", number)
               : html_format(html, "%s · <span class=\"whole\">%s</span>",
                             text_in(name, html->lang), number);
}

/* Writes the card with the date and the QR code. It is compact, so that one screenshot holds the
 * title, the date and the whole code. */
static void put_receipt(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    html_write(html,
               "<div class=\"card receipt\" id=\"code\"><div class=\"body stack close centre\">"
               "<b>%s</b>%s<small>%s</small></div></div>\n",
               say_date(work, true), make_code(work), html_say(html, MSG_PHONES_CODE_HINT));
}

static bool may_keep(const struct ticket_work *work)
{
    return work->ticket.access == ACCESS_CODE && work->visit.is_on &&
           ticket_shows_programme(&work->reading);
}

static unsigned find_untold(const struct ticket_work *work);

/* Returns whether the ticket needs its owner's attention: it has a change that the owner has not
 * seen, a request's result to confirm, or an offered seat to accept. */
static bool needs_holder(const struct ticket_work *work)
{
    const struct ticket_view *view = &work->ticket.view;
    return find_untold(work) != 0 ||
           (view->is_request ? ticket_describe_move(&work->reading, OP_CONFIRM).is_offered
                             : view->is_offered);
}

/* Returns the ticket's sort key in the visitor's list of tickets, lowest first. The order is:
 * tickets that need the owner's attention, future bookings and visits by time, open requests, and
 * finished tickets. The last two groups are sorted newest first. */
static int64_t rank_ticket(const struct ticket_work *work)
{
    const int64_t band = INT64_C(1) << 40; /* exceeds any timestamp, so groups never overlap */
    const struct ticket_view *view = &work->ticket.view;
    instant now = work->visit.html.now;
    if (needs_holder(work)) {
        return -view->created_at;
    }
    if (view->is_request) {
        if (view->agreed_until > now) {
            return view->agreed_at;
        }
        return (public_ticket_is_open(&work->ticket, now) ? 2 : 3) * band - view->created_at;
    }
    const struct slip_date *next = find_held(work);
    instant at = next != nullptr ? next->starts_at : view->starts_at;
    bool is_coming =
        next != nullptr ? next->ends_at > now : is_held(view->state) && view->ends_at > now;
    return is_coming ? at : 3 * band - at;
}

static struct kept_ticket describe_kept(const struct ticket_work *work)
{
    const struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    const struct ticket_view *view = &ticket->view;
    struct text title =
        retired_find_title(html->store, view->is_request, view->programme, html->arena);
    return (struct kept_ticket){
        .number = ticket->number,
        .title = text_in(ticket_find_heading(view, title), html->lang),
        .rank = rank_ticket(work),
        .last_at = ticket->dates_n > 0 ? ticket->dates[ticket->dates_n - 1].ends_at : view->ends_at,
        .is_new = is_new(work)};
}

unsigned ticket_find_terms_shown(const struct ticket_work *work)
{
    return TERMS_ALL &
           ~(unsigned)(ticket_shows_programme(&work->reading) ? 0 : TERM_REPLIES | TERM_PLACE);
}

static unsigned find_untold(const struct ticket_work *work)
{
    return work->ticket.access == ACCESS_CODE
               ? heard_find_news(work->visit.html.store, work->ticket.view.ticket) &
                     ticket_find_terms_shown(work)
               : 0;
}

static bool has_unseen_reply(const struct ticket_work *work)
{
    return (find_untold(work) & TERM_REPLIES) != 0;
}

void ticket_put_seen(struct ticket_work *work, unsigned news)
{
    struct html *html = &work->visit.html;
    if (work->visit.is_on && news != 0) {
        ticket_begin_form(work, "seen", "seen", false);
        html_button(
            html, (struct web_button){html_say(html, MSG_UNTOLD_SEEN), "check", .classes = "full"});
        html_write(html, "</form>\n");
        public_add_script(&work->visit, public_seen_js);
    }
}

enum route_next ticket_send_row(struct ticket_work *work)
{
    if (!may_keep(work)) {
        return kept_send_row(&work->visit, nullptr, nullptr, nullptr);
    }
    const struct html *html = &work->visit.html;
    struct kept_ticket kept = describe_kept(work);
    const struct slip_date *other = find_other_date(work);
    bool is_open = public_ticket_is_open(&work->ticket, html->now) || needs_holder(work) ||
                   (other != nullptr && other->ends_at > html->now);
    if (is_open && str_equal(route_query(work->visit.call, "row"), "code")) {
        kept.code = make_code(work);
    }
    const char *state = other != nullptr
                            ? booking_say(html->lang, booking_status_at(other->state, false,
                                                                        other->ends_at, html->now))
                            : ticket_describe(&work->reading)->state;
    if (has_unseen_reply(work)) {
        state = arena_printf(html->arena, "%s · %s", state, html_say(html, MSG_KEPT_REPLY));
    } else if ((find_untold(work) & ~(unsigned)(TERM_OFF | TERM_STATE)) != 0) {
        state = arena_printf(html->arena, "%s · %s", state, html_say(html, MSG_VISITS_CHANGED));
    }
    const char *date = say_date(work, false);
    if (!work->ticket.view.is_request &&
        !(work->reading.series != nullptr && work->reading.series->is_room)) {
        date = arena_printf(
            html->arena, "%s · %s", date,
            html_say(html, MSG_PAGE_SEATS_N,
                     (int64_t)(other != nullptr ? other->seats : work->ticket.view.seats)));
    }
    if (!text_is_empty(work->ticket.posting_words)) {
        date = arena_printf(html->arena, "%s · %s", text_in(work->ticket.posting_words, html->lang),
                            date);
    }
    return kept_send_row(&work->visit, &kept, date, state);
}

static bool follows_form(const struct ticket_work *work)
{
    const struct public_visit *visit = &work->visit;
    return route_query(visit->call, "new")[0] != '\0' ||
           route_query(visit->call, "left_out")[0] != '\0' || work->words != nullptr ||
           str_equal(route_query(visit->call, "did"), op_kind_word(OP_ADD_WORDS));
}

/* Returns the page's heading, which is usually the ticket's state. A request that staff have not
 * taken up yet is headed "received" for an hour after it was filed or reopened, because the visitor
 * then wants to know that it arrived and expects no progress yet. */
static const char *choose_heading(const struct ticket_work *work,
                                  const struct ticket_description *told)
{
    const struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    bool has_refused = route_query(work->visit.call, "missed")[0] != '\0';
    const char *partial = date_tally_say_result(count_dates(work), has_refused, html->lang);
    if (work->is_confirmation && partial != nullptr) {
        return partial;
    }
    bool is_plain = view->is_request && view->status.state == REQUEST_FILED &&
                    !view->status.is_assigned && view->status.passed == PASSED_NO &&
                    !told->is_answered && !told->is_reworded;
    instant sent_at = view->created_at;
    for (size_t i = 0; i < view->events_len; i++) {
        sent_at = op_kind_parse(view->events[i].kind) == OP_REOPEN ? view->events[i].at : sent_at;
    }
    return is_plain && html->now < sent_at + HOUR_S ? html_say(html, MSG_PHONES_STEP_RECEIVED)
                                                    : told->state;
}

/* Returns the script that offers crisis help while the resident types, or NULL if the page has no
 * text box that needs it. */
static const char *choose_script(struct ticket_work *work)
{
    struct ticket_move words = ticket_describe_move(&work->reading, OP_ADD_WORDS);
    if (!words.is_offered) {
        return ticket_describe_move(&work->reading, OP_REOPEN).is_offered && work->has_photos
                   ? public_crisis_js
                   : nullptr;
    }
    return public_crisis_js;
}

static void put_small_print(struct html *html, bool has_code)
{
    html_write(
        html, "<div class=\"small\">%s<p>%s</p><p>%s</p></div>\n",
        html_some(html, "<p>%s</p>", has_code ? nullptr : html_say(html, MSG_PHONES_NUMBER_ONLY)),
        html_say(html, MSG_PAGE_PRIVATE),
        html_say(html, MSG_PAGE_AS_OF, ticket_moment(html, html->now)));
}

static void put_offer_to_keep(struct ticket_work *work, bool is_secret)
{
    if (may_keep(work)) {
        struct kept_ticket kept = describe_kept(work);
        kept.is_secret = is_secret;
        kept_put_offer(&work->visit, &kept);
    }
}

static void put_foot(struct ticket_work *work, bool has_code)
{
    struct public_visit *visit = &work->visit;
    if (has_code) {
        kept_put_removal(visit, work->ticket.number, make_short_code(work));
        /* This script depends on the one that kept_put_removal adds. */
        public_add_script(visit, public_remark_js);
    }
    public_put_home(visit);
    public_put_contact(visit);
    put_small_print(&visit->html, has_code);
}

enum route_next ticket_write_page(struct ticket_work *work, int status)
{
    struct public_visit *visit = &work->visit;
    struct html *html = &visit->html;
    bool has_code = work->ticket.access == ACCESS_CODE;
    const struct ticket_description *told = ticket_describe(&work->reading);
    work->is_confirmation = has_code && is_new(work);
    bool has_sent = follows_form(work);
    struct markup help = has_code && has_sent
                             ? public_crisis_format_sent(visit, work->ticket.number, work->words)
                             : html_format(html, "%s", "");
    const char *script = choose_script(work);
    const char *css =
        arena_printf(html->arena, "%s%s", public_ticket_css,
                     help.html[0] != '\0' || script != nullptr ? public_crisis_css : "");
    public_page_begin(visit, &(struct public_head){.title = choose_heading(work, told),
                                                   .subtitle_html = make_subtitle(work),
                                                   .icon = "ticket",
                                                   .home = public_find_home(visit),
                                                   .css = css,
                                                   .script = script,
                                                   .is_personal = true});
    html_write(html, "%s", help);
    if (work->is_confirmation && work->ticket.view.is_request) {
        ticket_put_warnings(work);
    }
    put_news(work);
    /* The QR code goes at the top of the page when the ticket was just created, and on the day of a
     * booking, when the visitor needs the code to check in. */
    bool is_code_first = work->is_confirmation ||
                         (has_code && needs_code(work, told) && work->error == nullptr &&
                          day_of_instant(work->ticket.view.starts_at) == day_of_instant(html->now));
    if (is_code_first) {
        put_receipt(work);
    }
    ticket_put_description(work, told);
    /* Add the form that reports that the visitor has seen the page's news. It is left out while a
     * place from the waiting list is on offer, because accepting or declining that place shows the
     * same. */
    if (!ticket_describe_move(&work->reading, OP_ACCEPT).is_offered) {
        ticket_put_seen(work, find_untold(work));
    }
    if (has_code && visit->is_on) {
        ticket_put_actions(work);
        public_add_script(visit, public_folds_js);
        public_add_script(visit, public_carry_js);
    }
    put_calendar(work);
    if (has_code && has_sent) {
        kept_note_arrival(visit);
    }
    put_offer_to_keep(work, !markup_is_empty(help));
    ticket_put_dates(work);
    ticket_put_history(work, told);
    if (has_code && !is_code_first) {
        put_code(work, told);
    }
    put_foot(work, has_code);
    return public_page_end(visit, status);
}
