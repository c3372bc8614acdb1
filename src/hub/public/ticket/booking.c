/* The cards of a booking on its page: its time and place, and the dates of its slip. */
#include "base/str.h"
#include "hub/form/told.h"
#include "hub/public/ticket/parts.h"

/* The hours that the booking had at first if it has another length now; otherwise NULL. */
static const char *find_old_hours(struct html *html, const struct ticket_view *view)
{
    for (size_t i = 0; i < view->events_len; i++) {
        if (str_equal(view->events[i].kind, "resized")) {
            const char *hours = text_span(html->arena, view->starts_at, view->ends_at);
            return str_equal(view->events[i].note, hours) ? NULL : view->events[i].note;
        }
    }
    return NULL;
}

static void put_times(struct html *html, const struct ticket_view *view)
{
    bool is_called_off = str_equal(view->state, "called_off");
    html_fact(html, html_say(html, is_called_off ? MSG_TICKET_WAS : MSG_PAGE_WHEN),
              arena_printf(html->arena, "%s %s", text_day(html->arena, html->lang, view->starts_at),
                           text_span(html->arena, view->starts_at, view->ends_at)));
    if (view->turn_at != 0) {
        html_fact(html, html_say(html, MSG_BOOKED_TURN), text_clock(html->arena, view->turn_at));
    }
    if (view->was_at != 0 && !is_called_off) {
        html_fact(html, html_say(html, MSG_TICKET_WAS), ticket_moment(html, view->was_at));
    } else if (!is_called_off && find_old_hours(html, view) != NULL) {
        html_fact(html, html_say(html, MSG_TICKET_WAS), find_old_hours(html, view));
    }
    if (view->is_offered && view->answer_by > html->now) {
        html_fact(html, html_say(html, MSG_OFFER_UNTIL), ticket_moment(html, view->answer_by));
    }
}

/* Returns whether the place has changed. */
static bool put_new_place(struct html *html, const struct ticket_view *view)
{
    struct session_plan plan;
    if (!catalogue_find_session(store_catalogue(html->store), view->session, &plan) ||
        plan.is_withdrawn || plan.ends_at <= html->now || str_equal(view->state, "cancelled")) {
        return false;
    }
    bool is_relocated = plan.is_elsewhere;
    for (size_t i = 0; i < view->events_len; i++) {
        is_relocated = is_relocated || str_equal(view->events[i].kind, "relocated");
    }
    if (is_relocated) {
        html_notice(html, "warn",
                    plan.series->is_confidential
                        ? html_say(html, MSG_SESSIONS_ELSEWHERE)
                        : html_say(html, MSG_SESSIONS_RELOCATED, text_in(plan.where, html->lang)));
    }
    return is_relocated;
}

void ticket_put_booking(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct ticket_view *view = &work->ticket.view;
    const struct series *series = work->ticket.series;
    const char *seats = text_number(html->arena, view->guests > 0 ? view->guests : view->seats);
    html_card_begin(html,
                    (struct web_card){.more = html_attribute(html, "aria-label",
                                                             html_say(html, MSG_PHONES_BOOKING))});
    html_write(html, "<div class=\"body stack close\"><dl class=\"facts\">");
    put_times(html, view);
    if (series != NULL && !str_equal(view->state, "called_off")) {
        (void)told_put_facts(html, view);
    }
    html_fact(html, html_say(html, MSG_PAGE_SEATS),
              text_fmt(html->arena, html->lang, MSG_PAGE_SEATS_N, seats));
    if (view->rank > 0) {
        html_fact(html, html_say(html, MSG_PAGE_PLACE),
                  text_fmt(html->arena, html->lang, MSG_PAGE_PLACE_N,
                           text_number(html->arena, view->rank)));
    }
    html_write(html, "</dl>");
    bool is_changed = put_new_place(html, view) || view->was_at != 0 ||
                      find_old_hours(html, view) != NULL || str_equal(view->state, "called_off");
    /* The reason could reveal what a confidential booking is for. */
    if (is_changed && work->ticket.access == ACCESS_CODE && series != NULL &&
        !series->is_confidential) {
        struct text why = catalogue_session_why(store_catalogue(html->store), view->session);
        html_notice(html, "warn", text_in(why, html->lang));
    }
    ticket_put_next(work);
    html_write(html, "</div>");
    html_card_end(html);
}

void ticket_put_dates(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct public_ticket *ticket = &work->ticket;
    if (ticket->dates_n < 2) {
        return;
    }
    html_card_begin(html,
                    (struct web_card){.title = html_say(html, MSG_DATES_COUNT, ticket->dates_n)});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < ticket->dates_n; i++) {
        const struct slip_date *date = &ticket->dates[i];
        const char *current = str_equal(date->ticket, ticket->view.ticket) ? "date" : NULL;
        const char *path = ticket_path(work, arena_printf(html->arena, "?date=%s", date->ticket));
        const char *state = booking_told_word(date->state, date->ends_at, html->now);
        html_write(
            html,
            "<li%a><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>"
            "<small>%s · %s</small></span>%s</li>\n",
            html_attribute(html, "aria-current", current), public_link(&work->visit, path),
            ticket_moment(html, date->starts_at), html_say_word(html, "booking_state", state),
            html_say(html, MSG_PAGE_SEATS_N, date->seats), markup_icon_as(html, "next", "i caret"));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}
