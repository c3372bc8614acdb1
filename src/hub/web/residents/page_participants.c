/* The coming sessions, and the list of each one's participants for the screen and for paper. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "features/booking/session_off.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"
#include "hub/web/residents/residents.h"
#include "service/staff_api/participants.h"

/* Paper has empty lines for people who come without a booking. */
enum { SPARE_LINES = 3, OPEN_LINES = 20, PHONE_END = 4 };

static const char *count_words(const struct html *html, const struct listed_session *session)
{
    const struct bookable *bookable = &session->plan.series->bookable;
    if (session->plan.is_withdrawn || bookable->capacity == 0) {
        return text_get(html->lang, session->plan.is_withdrawn ? MSG_SESSION_WITHDRAWN
                                                               : MSG_SESSION_FREE_ENTRY);
    }
    const char *parts[] = {text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_BOOKED,
                                    text_number(html->arena, session->booked),
                                    text_number(html->arena, bookable->capacity)),
                           text_fmt(html->arena, html->lang, MSG_PARTICIPANTS_WAITING,
                                    text_number(html->arena, session->waiting))};
    return text_join(html->arena, html->lang, parts, session->waiting > 0 ? 2 : 1);
}

/* ---- the sessions ---- */

static void put_session(struct html *html, const struct listed_session *session, bool may_call_off)
{
    bool is_near = day_of_instant(session->plan.starts_at) < day_of_instant(html->now) + OFF_DAYS;
    html_wrap(html, "<li><span class=\"time\">", text_clock(html->arena, session->plan.starts_at),
              "</span><span class=\"grow\">");
    residents_put_link(html, "open", arena_printf(html->arena, "/participants/%s", session->id),
                       text_in(session->plan.series->shown, html->lang));
    html_wrap(html, session->plan.is_withdrawn ? "<small class=\"red\">" : "<small>",
              count_words(html, session), "</small></span>");
    if (may_call_off && is_near && !session->plan.is_withdrawn &&
        session->plan.ends_at > html->now) {
        residents_put_link(html, "btn little plain",
                           arena_printf(html->arena, "/sessions#off-%s", session->id),
                           text_get(html->lang, MSG_STAFF_OFF_DO));
    }
    html_icon_as(html, "next", "i caret");
    html_put(html, "</li>\n");
}

enum counter_next residents_show_sessions(struct turn *turn)
{
    struct html html;
    struct listed_session *all = NULL;
    const char *station = residents_find_station(turn),
               *title = text_get(turn->lang, MSG_PARTICIPANTS_TITLE);
    size_t n = station[0] != '\0' ? participants_list_sessions(residents_make_desk(turn), station,
                                                               turn->arena, &all)
                                  : 0;
    turn->query = residents_query_station(turn, station);
    frame_begin(turn, &html, title, "participants");
    html_wrap(&html, "<div class=\"head\"><h1>", title, "</h1>");
    html_wrap(&html, "<span class=\"small\">", text_get(turn->lang, MSG_PARTICIPANTS_LINE),
              "</span>");
    residents_put_link(&html, "btn primary end",
                       arena_printf(turn->arena, "/new/book%s", turn->query),
                       text_get(turn->lang, MSG_INTAKE_TAB_BOOKING));
    html_put(&html, "</div><div class=\"days\" id=\"days\" data-live>");
    for (size_t i = 0; i < n; i++) {
        instant at = all[i].plan.starts_at;
        if (i == 0 || day_of_instant(at) != day_of_instant(all[i - 1].plan.starts_at)) {
            html_put(&html, i > 0 ? "</ul></section>" : "");
            html_wrap(&html, "<section class=\"card\"><header><h2>",
                      text_day_near(turn->arena, turn->lang, at, html.now),
                      "</h2></header><ul class=\"rows\">\n");
        }
        put_session(&html, &all[i], page_has_sessions(&turn->member));
    }
    html_put(&html, n > 0 ? "</ul></section>" : "");
    html_wrap(&html, "<p class=\"notice\">",
              n == 0 ? text_get(turn->lang, MSG_PARTICIPANTS_NO_SESSION) : NULL, "</p>");
    html_put(&html, "</div>");
    return frame_end(turn, &html);
}

/* ---- one session ---- */

/* A sheet may lie on a table, so it has only the end of a phone number. */
static void put_phone(struct html *html, const struct participant *one)
{
    size_t len = strlen(one->phone);
    html_put(html, "<td>");
    residents_put_phone(html, "whole on-screen", one->phone);
    html_wrap(html, "<span class=\"on-paper\">… ",
              len > PHONE_END ? one->phone + len - PHONE_END : NULL, "</span>");
    if (str_equal(one->notify, "text") || str_equal(one->notify, "family")) {
        html_wrap(html, "<br><small>", text_word(html->lang, "notify_staff", one->notify),
                  "</small>");
    }
    html_put(html, "</td>");
}

static void put_participant(struct html *html, const struct listed_session *session,
                            const struct participant *one, size_t nth)
{
    char number[NUMBER_SHOWN_SIZE];
    const char *name = one->name[0] != '\0' ? one->name : one->children;
    number_show(one->ticket, number);
    buf_printf(&html->out, "<tr><td class=\"nth\">%zu</td><th scope=\"row\">", nth);
    html_wrap(html, "<b>", name[0] != '\0' ? name : text_get(html->lang, MSG_PARTICIPANTS_NO_NAME),
              "</b>");
    html_wrap(html, " <small>", name != one->children ? one->children : NULL, "</small>");
    html_wrap(html, " <small>", text_in(one->purpose, html->lang), "</small>");
    html_put(html, "</th><td class=\"whole\">");
    html_msg_with(html, MSG_SESSION_PARTY_COUNT, text_number(html->arena, one->people));
    html_wrap(html, " · ",
              one->turn_at != 0 ? text_clock(html->arena, one->turn_at)
              : session->plan.series->is_room
                  ? text_span(html->arena, session->plan.starts_at, one->ends_at)
                  : NULL,
              "");
    html_put(html, "</td>");
    put_phone(html, one);
    html_put(html, "<td>");
    residents_put_link(html, "whole", arena_printf(html->arena, "/slip/%s", one->ticket), number);
    buf_printf(&html->out, "</td><td><span class=\"tag %s\">",
               str_equal(one->state, "checked_in") ? "green"
               : str_equal(one->state, "booked")   ? "blue on-screen"
                                                   : "yellow");
    html_word(html, "booking_state", one->state);
    html_put(html, "</span></td></tr>\n");
}

static void put_table(struct html *html, const struct participants *list)
{
    static const enum msg columns[] = {MSG_PARTICIPANTS_NTH,    MSG_PEOPLE_NAME,
                                       MSG_SESSION_PARTY_SHORT, MSG_PEOPLE_PHONE,
                                       MSG_INTAKE_NUMBER,       MSG_PARTICIPANTS_CAME};
    size_t lines = list->n > 0 ? list->n + SPARE_LINES : OPEN_LINES;
    html_put(html, "<section class=\"card\" id=\"people\" data-live>");
    html_wrap(html, "<header><h2>", count_words(html, &list->session), "</h2></header>");
    html_wrap(html, "<p class=\"body muted on-screen\">",
              list->n == 0 ? text_get(html->lang, MSG_PARTICIPANTS_NOBODY) : NULL, "</p>");
    residents_begin_table(html, list->n > 0 ? "stacks" : "on-paper",
                          text_get(html->lang, MSG_PARTICIPANTS_LIST), columns,
                          sizeof columns / sizeof columns[0]);
    for (size_t i = 0; i < lines; i++) {
        if (i < list->n) {
            put_participant(html, &list->session, &list->all[i], i + 1);
        } else {
            buf_printf(
                &html->out,
                "<tr class=\"on-paper\"><td>%zu</td><td></td><td></td><td></td><td></td><td></td></tr>\n",
                i + 1);
        }
    }
    html_put(html, "</tbody></table><footer><p class=\"small on-screen\">");
    html_msg(html, MSG_PARTICIPANTS_RECORDED);
    html_put(html, "</p><p class=\"small on-paper\">");
    html_msg_with(html, MSG_PARTICIPANTS_PRINTED,
                  arena_printf(html->arena, "%s %s",
                               text_date_year(html->arena, html->lang, html->now),
                               text_clock(html->arena, html->now)));
    html_put(html, "</p></footer></section>");
}

enum counter_next residents_show_participants(struct turn *turn)
{
    struct html html;
    struct participants list;
    enum status status =
        participants_read(residents_make_desk(turn), turn->rest, turn->arena, &list);
    if (status != OK) {
        counter_refuse(turn, status == ERR_AUTH ? 403 : 404,
                       status == ERR_AUTH ? MSG_PARTICIPANTS_NOT_YOURS
                                          : MSG_REASON_UNKNOWN_SESSION);
        return COUNTER_ANSWERS;
    }
    const struct session_plan *plan = &list.session.plan;
    const struct series *series = plan->series;
    const char *query =
        series->station[0] != '\0' ? residents_query_station(turn, series->station) : "";
    frame_begin(turn, &html, text_get(turn->lang, MSG_PARTICIPANTS_LIST), "participants");
    html_wrap(&html, "<div class=\"head\"><div class=\"who\"><h1>",
              text_in(series->shown, turn->lang), "</h1>");
    html_wrap(&html, "<p>", text_day(turn->arena, turn->lang, plan->starts_at), " ");
    html_text(&html, text_span(turn->arena, plan->starts_at, plan->ends_at));
    html_wrap(&html, " · ",
              series->is_confidential ? NULL : text_in(series->facts.where, turn->lang), "");
    html_put(&html, "</p></div><div class=\"line end\">");
    if (series->bookable.capacity > 0 && !plan->is_withdrawn &&
        html.now >= session_opens_at(&series->bookable, plan->starts_at) &&
        html.now < session_closes_at(&series->bookable, plan->starts_at)) {
        residents_put_link(
            &html, "btn",
            counter_add_query(turn->arena,
                              arena_printf(turn->arena, "/new/book/%s%s", series->id, query),
                              arena_printf(turn->arena, "session=%s", list.session.id)),
            text_get(turn->lang, MSG_INTAKE_TAB_BOOKING));
    }
    html_put(&html, "<button class=\"btn primary print\" hidden>");
    html_icon(&html, "print");
    html_wrap(&html, "", text_get(turn->lang, MSG_PARTICIPANTS_PRINT), "</button></div></div>\n");
    put_table(&html, &list);
    return frame_end(turn, &html);
}
