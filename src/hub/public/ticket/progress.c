/* Lays a ticket's description out on its page, with its photos and the dates of its slip. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/agreed_visit.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/visits.h"
#include "core/staff/member.h"
#include "core/staff/standing.h"
#include "features/emergency/life.h"
#include "features/emergency/police_text.h"
#include "features/requests/photos.h"
#include "features/tickets/date_tally.h"
#include "hub/form/told.h"
#include "hub/public/ticket/parts.h"

static void put_steps(struct html *html, const struct ticket_description *told)
{
    html_write(html, "<div class=\"body\"><ol class=\"steps\">");
    for (size_t i = 0; i < told->progress_n; i++) {
        instant at = told->progress[i].at;
        if (i >= told->reached) {
            html_write(
                html, "<li%a><span class=\"ring\"></span>%s%s</li>",
                i == told->reached ? ATTRIBUTES(" aria-current=\"step\"")
                                   : ATTRIBUTES(" class=\"ahead\""),
                told->progress[i].name,
                html_some(html, "<small>%s</small>",
                          told->progress[i].is_own ? html_say(html, MSG_WALL_NOT_YET) : nullptr));
            continue;
        }
        bool is_same_day = i > 0 && day_of_instant(at) == day_of_instant(told->progress[i - 1].at);
        const char *date =
            at != 0 && !is_same_day ? text_date(html->arena, html->lang, at) : nullptr;
        const char *clock = at != 0 ? text_clock(html->arena, at) : nullptr;
        html_write(html, "<li>%s%s%s%s</li>", markup_icon(html, "check"), told->progress[i].name,
                   html_some(html, "<small>%s</small>", date),
                   html_some(html, "<small>%s</small>", clock));
    }
    html_write(html, "</ol></div>\n");
}

/* Says which staff member is handling an open request, and says so if it has no due date. */
static void put_handler(struct ticket_work *work, const struct ticket_description *told)
{
    struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    struct request_standing standing = {.is_pending = false};
    struct member owner;
    if (!view->is_request || !request_is_open(view->status.state) ||
        view->status.passed != PASSED_NO || told->is_answered || view->status.is_unrated ||
        work->ticket.access != ACCESS_CODE || !ticket_shows_programme(&work->reading)) {
        return;
    }
    request_stands(html->store, view->ticket, &standing);
    if (member_find(html->store, standing.owner, &owner) &&
        !agreed_visit_is_on_hold(&view->status)) {
        html_fact(html, html_say(html, MSG_VISITS_HANDLER), owner.name);
    }
    bool has_date = view->came_at != 0;
    for (size_t i = 0; i < told->lines_n; i++) {
        has_date = has_date || told->lines[i].role == LINE_TIME;
    }
    html_fact(html, html_say(html, MSG_VISITS_WHEN),
              has_date || view->status.state == REQUEST_WORKING
                  ? nullptr
                  : html_say(html, MSG_VISITS_NO_DATE));
}

static void put_lines(struct ticket_work *work, const struct ticket_description *told,
                      bool has_facts)
{
    struct html *html = &work->visit.html;
    static const char *const classes[] = {[TICKET_PLAIN] = "",
                                          [TICKET_GOOD] = "good",
                                          [TICKET_INFO] = "",
                                          [TICKET_WARNING] = "warn",
                                          [TICKET_BAD] = "bad"};
    const struct ticket_line *end = told->lines + told->lines_n;
    size_t mark = html_mark(html);
    for (const struct ticket_line *line = told->lines; has_facts && line < end; line++) {
        if (line->role != LINE_NOTICE) {
            struct markup promise = html_some(html, "<small>%s</small>", line->promise);
            html_fact_markup(html, line->label, html_format(html, "%s%s", line->value, promise));
        }
    }
    put_handler(work, told);
    struct markup facts = html_cut(html, mark);
    html_write(html, "%s", html_some(html, "<dl class=\"facts\">%s</dl>", facts));
    for (const struct ticket_line *line = told->lines; line < end; line++) {
        if (line->role == LINE_NOTICE) {
            struct markup words = html_format(html, "<span>%s%s</span>", line->label,
                                              html_some(html, "<small>%s</small>", line->value));
            html_notice_box(html,
                            (struct web_notice){.classes = classes[line->tone], .content = words});
        }
    }
    html_notice(html, classes[told->tone], told->remark);
}

/* Writes the ticket's warnings. They are not part of its ticket_description, because they depend on
 * the form's answers, on open alarms and on who is on duty. */
void ticket_put_warnings(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    bool has_code = ticket->access == ACCESS_CODE;
    const char *warning = told_read_warning(html->store, &work->reading);
    const char *station = ticket->station != nullptr ? ticket->station->id : "";
    const char *danger = police_text_insert(html->arena, work->reading.catalogue, station,
                                            html_say(html, MSG_DANGER_WARNING));
    html_notice(html, "bad", str_equal(warning, danger) ? nullptr : warning);
    struct alarm *alarms = nullptr;
    if (has_code && life_list(html->store, ticket->number, html->arena, &alarms) > 0 &&
        alarms[0].closed_at == 0 && !alarms[0].is_discreet) {
        html_notice(html, "bad", danger);
    }
    if (ticket->phone_to_call != nullptr && ticket->station != nullptr &&
        presence_find(store_catalogue(html->store), ticket->station, html->now)
            .phone.is_unanswered) {
        html_notice(html, "warn", html_say(html, MSG_HOURS_UNANSWERED));
    } else if (ticket->phone_to_call != nullptr) {
        const char *phone = ticket->phone_to_call;
        struct markup words =
            html_format(html, "<span>%s %s</span>", html_say(html, MSG_RESULT_UNREACHED),
                        html_some(html, "<a class=\"whole\" href=\"tel:%s\">%s</a>", phone, phone));
        html_notice_box(html, (struct web_notice){.classes = "warn", .content = words});
    }
}

static void put_photos(struct ticket_work *work, const struct request_photo *photos, size_t n,
                       bool are_visitors)
{
    struct html *html = &work->visit.html;
    int64_t count = 0;
    for (size_t i = 0; i < n; i++) {
        if (!photos[i].is_shown || photos[i].is_visitors != are_visitors) {
            continue;
        }
        if (count++ == 0) {
            html_write(
                html,
                "<div class=\"body stack close\"><h2 class=\"small\">%s</h2><ul class=\"photos\">",
                html_say(html, are_visitors ? MSG_PHONES_YOUR_PHOTOS : MSG_PHOTOS_AFTER));
        }
        const char *link = public_link(
            &work->visit, ticket_path(work, arena_printf(html->arena, "?photo=%s", photos[i].id)));
        html_write(html, "<li><a href=\"%s\"><img loading=\"lazy\" src=\"%s\" alt=\"%s\"></a></li>",
                   link, link, html_say(html, MSG_PHOTOS_NUMBER, count));
    }
    html_write(html, "%s", count > 0 ? MARKUP("</ul></div>\n") : MARKUP(""));
}

/* Writes the history entries that are marked as news: staff replies if `are_replies`, or else the
 * others. A completion with only a standard note is skipped, because the heading already says that
 * the request is done. */
static bool has_words(const struct ticket_step *step)
{
    return step->is_news && !(step->is_done && step->is_stock);
}

/* Returns the latest thing that staff have told the holder, or nullptr if that has no words. */
static const struct ticket_step *find_lead(const struct ticket_description *told)
{
    for (size_t i = told->history_n; i-- > 0;) {
        const struct ticket_step *step = &told->history[i];
        if (step->is_reply && step->is_news) {
            return has_words(step) ? step : nullptr;
        }
    }
    return nullptr;
}

static void put_news(struct html *html, const struct ticket_step *step, const char *classes)
{
    html_write(html, "<div class=\"%s\"><h2 class=\"small\">%s · %s</h2>%s</div>\n", classes,
               step->is_done && !step->is_own ? html_say(html, MSG_EVENT_REPLY) : step->name,
               ticket_moment(html, step->at),
               html_some(html, "<p class=\"lines\">%s</p>", step->note));
}

static void put_other_news(struct html *html, const struct ticket_description *told,
                           const struct ticket_step *lead)
{
    for (size_t i = told->history_n; i-- > 0;) {
        if (&told->history[i] != lead && has_words(&told->history[i])) {
            put_news(html, &told->history[i], "body");
        }
    }
}

void ticket_put_description(struct ticket_work *work, const struct ticket_description *told)
{
    struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    bool is_request = ticket->view.is_request;
    const char *label = html_say(html, is_request ? MSG_PHONES_PROGRESS : MSG_PHONES_BOOKING);
    html_card_begin(html, (struct web_card){.more = html_attribute(html, "aria-label", label)});
    if (!text_is_empty(ticket->posting_words) && ticket_shows_programme(&work->reading)) {
        html_write(html, "<div class=\"body\">%s<p><b>%s</b></p></div>\n",
                   html_some(html, "<h2 class=\"small\">%s</h2>", ticket->wall_name),
                   ticket->posting_words);
    }
    const struct ticket_step *lead = find_lead(told);
    if (lead != nullptr) {
        put_news(html, lead, "body reply");
    }
    if (told->reached > 0) {
        put_steps(html, told);
    }
    /* While the page asks the resident to confirm the finished work, leave out details so that the
     * form is visible without scrolling. They stay if staff have recorded a rating in the
     * resident's name, which the resident must see. */
    bool is_brief = ticket_describe_move(&work->reading, OP_CONFIRM).is_offered;
    size_t mark = html_mark(html);
    put_lines(work, told, !is_brief || ticket->view.status.noted_rating != 0);
    if (is_request && !is_brief && !work->is_confirmation) {
        ticket_put_warnings(work);
    }
    html_write(html, "%s", html_some(html, "<p>%s</p>", is_brief ? nullptr : told->next));
    struct markup lines = html_cut(html, mark);
    html_write(html, "%s", html_some(html, "<div class=\"body stack close\">%s</div>\n", lines));
    put_other_news(html, told, lead);
    if (work->has_photos) {
        struct request_photo *photos = nullptr;
        size_t n = request_photos_list(html->store, ticket->number, html->arena, &photos);
        put_photos(work, photos, n, false);
        put_photos(work, photos, n, true);
    } else if (is_request && ticket->access == ACCESS_CODE) {
        /* Replies to a confidential request are shown only at a kiosk. The sentence always appears,
         * so it does not reveal whether staff have written. */
        html_write(html, "<p class=\"body\">%s</p>\n", html_say(html, MSG_PHONES_REPLIES_AT_KIOSK));
    }
    html_card_end(html);
}

/* Writes a request's history. An entry's note may be 2 kB long, and the page must stay small, so
 * the oldest entries may be left out. */
void ticket_put_history(struct ticket_work *work, const struct ticket_description *told)
{
    constexpr int HISTORY_BYTES_MAX = 6000;
    constexpr int STEP_MARKUP_BYTES = 150;
    struct html *html = &work->visit.html;
    size_t first = told->history_n, more = work->ticket.view.events_more;
    if (!work->ticket.view.is_request || told->history_n < 2) {
        return;
    }
    for (size_t bytes = 0; first > 0; first--) {
        bytes += STEP_MARKUP_BYTES + strlen(told->history[first - 1].note);
        if (bytes > HISTORY_BYTES_MAX) {
            break;
        }
    }
    ticket_begin_fold(html, "list", MSG_TICKET_HISTORY, ATTRIBUTES(""));
    html_write(html, "<ol class=\"rows\">");
    if (first + more > 0) {
        html_write(html, "<li class=\"small\">%s</li>",
                   html_say(html, MSG_LIST_STEPS_MORE, first + more));
    }
    for (size_t i = first; i < told->history_n; i++) {
        const struct ticket_step *step = &told->history[i];
        html_write(html, "<li><span class=\"grow\">%s<small>%s</small>%s</span></li>", step->name,
                   ticket_moment(html, step->at),
                   html_some(html, "<small class=\"lines\">%s</small>", step->note));
    }
    html_write(html, "</ol></details>\n");
}

void ticket_put_dates(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    if (ticket->dates_n < 2) {
        return;
    }
    struct date_tally tally = date_tally_count(ticket->dates, ticket->dates_n, html->now);
    size_t cancelled = ticket->dates_n - (size_t)tally.held;
    const char *title = cancelled == 0 || tally.waiting > 0
                            ? date_tally_say_count(tally, html->lang, html->arena)
                            : html_say(html, MSG_PHONES_DATES_LEFT, tally.held, cancelled);
    html_card_begin(html, (struct web_card){.title = title});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < ticket->dates_n; i++) {
        const struct slip_date *date = &ticket->dates[i];
        const char *current = str_equal(date->ticket, ticket->view.ticket) ? "date" : nullptr;
        const char *path = ticket_path(work, arena_printf(html->arena, "?date=%s", date->ticket));
        enum booking_status status =
            booking_status_at(date->state, false, date->ends_at, html->now);
        html_write(html,
                   "<li%a><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>"
                   "<small>%s · %s</small></span>%s</li>\n",
                   html_attribute(html, "aria-current", current), public_link(&work->visit, path),
                   ticket_moment(html, date->starts_at), booking_say(html->lang, status),
                   html_say(html, MSG_PAGE_SEATS_N, date->seats),
                   markup_icon_as(html, "next", "i caret"));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}
