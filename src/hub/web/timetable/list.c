/* The table of sessions, with its tabs and filters. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/timetable.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/timetable.h"
#include "features/booking/attendance.h"
#include "features/booking/session_off.h"
#include "hub/html/moment_field.h"
#include "hub/web/frame.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/residents/parts.h"
#include "hub/web/station.h"
#include "hub/web/timetable/parts.h"
#include "hub/web/timetable/timetable.h"

static const char *const sheet_words[SHEETS] = {"", "move", "place", "off", "tell", "on"};

/* ---- a row ---- */

static instant find_end(const struct listed_session *session)
{
    const struct session_plan *plan = &session->plan;
    return plan->series->is_room && session->booked_until > plan->ends_at ? session->booked_until
                                                                          : plan->ends_at;
}

static struct markup markup_seats(struct html *html, const struct listed_session *session)
{
    const struct series *series = session->plan.series;
    int32_t capacity = series->bookable.capacity;
    if (capacity == 0 || session->plan.is_withdrawn) {
        return html_some(html, "<small>%s</small>",
                         capacity == 0 ? html_say(html, MSG_SESSION_FREE_ENTRY) : nullptr);
    }
    int32_t share = session->booked < capacity ? 100 * session->booked / capacity : 100;
    return html_format(html,
                       "<svg class=\"filled\" aria-hidden=\"true\"><rect width=\"%s\" height=\"8\">"
                       "</rect></svg> %d<small>/ %d</small>",
                       arena_printf(html->arena, "%d%%", (int)share), session->booked, capacity);
}

static const char *link_to_sheet(const struct timetable *page, enum timetable_sheet sheet,
                                 const char *session)
{
    return arena_printf(page->html.arena, COUNTER_ROOT "/sessions/%s/%s%s#here", sheet_words[sheet],
                        session, page->filters);
}

static void put_told(struct timetable *page, const char *session)
{
    struct html *html = &page->html;
    struct told_count count = timetable_count_told(page, session);
    if (count.untold > 0) {
        html_write(html, "<a class=\"tag yellow\" href=\"%s\">%s</a>",
                   link_to_sheet(page, SHEET_TELL, session),
                   html_say(html, MSG_SESSIONS_UNTOLD, count.untold));
    } else if (count.told > 0 && !count.is_pending) {
        html_write(html, "<span class=\"green whole\">%s %s</span>",
                   markup_icon_as(html, "check", "i caret"), html_say(html, MSG_SESSIONS_ALL_TOLD));
    }
}

static void put_tag(struct html *html, bool is_shown, const char *tone, enum msg label)
{
    if (is_shown) {
        html_write(html, "<span class=\"tag %s\">%s</span> ", tone, html_say(html, label));
    }
}

static void put_state(struct timetable *page, const struct listed_session *session, bool is_open)
{
    struct html *html = &page->html;
    const struct session_plan *plan = &session->plan;
    bool is_held = !plan->is_withdrawn;
    html_write(html, "<td%a>", is_open ? ATTRIBUTES(" id=\"state\" data-live") : ATTRIBUTES(""));
    put_tag(html, !is_held, "red", MSG_WEB_SESSION_OFF);
    put_tag(html, is_held && plan->starts_at <= html->now && html->now < find_end(session), "green",
            MSG_WEB_SESSION_ON);
    put_tag(html, is_held && find_end(session) <= html->now, "", MSG_SESSION_OVER);
    put_tag(html, is_held && plan->was_at != 0, "blue", MSG_SESSIONS_IS_MOVED);
    put_tag(html, is_held && plan->is_elsewhere, "blue", MSG_SESSIONS_IS_ELSEWHERE);
    if (!is_held && !is_open) {
        html_write(
            html, "%s",
            html_some(html, "<small>%s</small> ",
                      text_in(catalogue_session_why(page->catalogue, session->id), html->lang)));
    }
    if (session->waiting > 0) {
        html_write(html, "<small>%s</small> ",
                   html_say(html, MSG_PARTICIPANTS_WAITING, session->waiting));
    }
    put_told(page, session->id);
    html_write(html, "</td>");
}

static void put_action(struct timetable *page, const struct listed_session *session,
                       enum timetable_sheet sheet, enum msg label)
{
    bool is_open = page->sheet == sheet && str_equal(page->opened, session->id);
    struct html *html = &page->html;
    html_button(html, (struct web_button){.label = html_say(html, label),
                                          .classes = is_open ? "little" : "little plain",
                                          .href = link_to_sheet(page, sheet, session->id),
                                          .more = html_attribute(html, "aria-current",
                                                                 is_open ? "true" : nullptr)});
}

static bool may_call_off(const struct timetable *page, const struct listed_session *session)
{
    return session->plan.ends_at > page->html.now &&
           session_off_may(page->turn->store, &page->turn->member, session->id);
}

static void put_actions(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    const struct session_plan *plan = &session->plan;
    const struct notice *notice = catalogue_find_session_notice(page->catalogue, session->id);
    html_write(html, "<td class=\"actions\"><div>");
    if (plan->is_withdrawn) {
        if (notice != nullptr && notice->is_sudden && may_call_off(page, session)) {
            timetable_put_call_on(html, session->id);
        } else if (timetable_may_move(page->turn, session)) {
            put_action(page, session, SHEET_MOVE, MSG_SESSIONS_MOVE);
        }
    } else {
        if (attendance_is_open(plan, html->now) && html->now < plan->ends_at) {
            residents_put_button(html, "plain little", "/guests",
                                 html_say(html, MSG_SESSIONS_CHECK_IN));
        }
        if (plan->ends_at <= html->now && !plan->series->is_room) {
            residents_put_button(html, "plain little",
                                 arena_printf(html->arena, "/participants/%s", session->id),
                                 html_say(html, MSG_PAST_SESSIONS_ATTENDANCE));
            residents_put_button(
                html, "plain little",
                arena_printf(html->arena, COUNTER_LEDGER "/events/note/%s", session->id),
                html_say(html, MSG_RECAP_TITLE));
        } else if (html->now < plan->starts_at && timetable_may_move(page->turn, session)) {
            put_action(page, session, SHEET_MOVE, MSG_SESSIONS_MOVE);
        }
        if (timetable_may_move(page->turn, session)) {
            put_action(page, session, SHEET_PLACE, MSG_SESSIONS_RELOCATE);
        }
        if (may_call_off(page, session)) {
            put_action(page, session, SHEET_OFF, MSG_SESSIONS_CALL_OFF);
        }
    }
    html_write(html, "</div></td>");
}

static void put_sheet(struct timetable *page, const struct listed_session *session)
{
    struct html *html = &page->html;
    bool is_held = !session->plan.is_withdrawn;
    html_write(html, "<tr class=\"opened\"><td colspan=\"7\">");
    page_outcome(html, page->turn->session, nullptr);
    if (page->sent != nullptr && (page->sheet == SHEET_OFF || page->sheet == SHEET_TELL)) {
        html_outcome(html, "bad", page->sent->error);
    }
    if (page->sheet == SHEET_OFF && is_held && may_call_off(page, session)) {
        timetable_put_call_off(page, session);
    } else if ((page->sheet == SHEET_MOVE || page->sheet == SHEET_PLACE) &&
               timetable_may_move(page->turn, session)) {
        timetable_put_move(page, session);
    } else if (page->sheet != SHEET_ON || !may_call_off(page, session) ||
               !timetable_put_question_on(page, session)) {
        timetable_put_calls(page, session);
    }
    html_write(html, "</td></tr>\n");
}

static void put_row(struct timetable *page, const struct listed_session *session, bool is_first)
{
    struct html *html = &page->html;
    const struct session_plan *plan = &session->plan;
    bool is_open = str_equal(page->opened, session->id);
    html_write(html,
               "<tr class=\"%s%s%s\"%a><td class=\"day\"><b>%s</b></td><td class=\"when\">%s</td>"
               "<th scope=\"row\"><a class=\"open\" href=\"" COUNTER_ROOT
               "/participants/%s\">%s</a></th>",
               is_first ? "first" : "further", plan->is_withdrawn ? " off" : "",
               is_open ? " chosen" : "", html_attribute(html, "id", is_open ? "here" : nullptr),
               text_day_near(html->arena, html->lang, plan->starts_at, html->now),
               text_span(html->arena, plan->starts_at, find_end(session)), session->id,
               plan->series->name);
    html_write(html, "<td>%s</td><td class=\"whole\">%s</td>", text_in(plan->where, html->lang),
               markup_seats(html, session));
    put_state(page, session, is_open);
    put_actions(page, session);
    html_write(html, "</tr>\n");
    if (is_open) {
        put_sheet(page, session);
    }
}

/* ---- which sessions ---- */

static bool has_session(const struct session_list *list, const char *id)
{
    bool has = false;
    for (size_t i = 0; i < list->n; i++) {
        has = has || str_equal(list->all[i].id, id);
    }
    return has;
}

static struct session_list list_untold(const struct timetable *page, const struct desk *desk)
{
    struct arena *arena = page->turn->arena;
    struct session_list list = {.all = arena_array(arena, page->changed_n + 1, sizeof *list.all)};
    for (size_t i = 0; i < page->changed_n; i++) {
        const struct concerned_row *row = &page->changed[i];
        list.n += !row->is_told && !has_session(&list, row->session) &&
                  participants_find_session(desk, row->session, arena, &list.all[list.n]);
    }
    return list;
}

/* Counts the people who must still be told about sessions that a new timetable has removed, and
 * that therefore have no row. */
static size_t count_untold_without_session(const struct timetable *page)
{
    size_t n = 0, last = 0;
    for (size_t i = 0; i < page->changed_n; i++) {
        const struct concerned_row *row = &page->changed[i];
        const struct series *series = timetable_find_programme(page->catalogue, row->programme);
        struct session_plan plan;
        if (!row->is_told && row->person != last && series != nullptr &&
            participants_may_read(&page->turn->member, series) &&
            !catalogue_find_session(page->catalogue, row->session, &plan)) {
            last = row->person;
            n++;
        }
    }
    return n;
}

struct view {
    instant from;
    const struct series *of; /* the activity by which the list is filtered, or NULL */
    bool is_untold;
    const char *problem; /* what is wrong with the typed date, or NULL */
};

static struct view read_view(struct timetable *page, instant now)
{
    struct turn *turn = page->turn;
    const char *from = turn_query(turn, "from"), *of = turn_query(turn, "of");
    struct view view = {now,
                        of != nullptr ? timetable_find_programme(page->catalogue, of) : nullptr,
                        turn_query(turn, "untold") != nullptr, nullptr};
    day_number day = day_of_instant(now);
    bool has_from = from != nullptr && from[0] != '\0';
    if (has_from) {
        view.problem =
            moment_read_day(from, moment_look_around(day), turn->lang, turn->arena, &day);
        has_from = view.problem == nullptr;
        from = moment_write_day(day, turn->arena);
    }
    view.from = instant_of_day(has_from ? day : day_of_instant(now), 0);
    const char *filters =
        arena_printf(turn->arena, "%s%s%s%s%s%s%s", has_from ? "&from=" : "", has_from ? from : "",
                     view.of != nullptr ? "&of=" : "", view.of != nullptr ? view.of->id : "",
                     view.is_untold ? "&untold=1" : "", turn->query[0] != '\0' ? "&" : "",
                     turn->query + (turn->query[0] != '\0'));
    page->filters = filters[0] != '\0' ? arena_printf(turn->arena, "?%s", filters + 1) : "";
    return view;
}

/* Lists the upcoming sessions. If the session whose form is open would be missing, the list starts
 * on that session's day instead. */
static struct session_list list_coming(const struct timetable *page, const struct desk *desk,
                                       struct view *view)
{
    struct arena *arena = page->turn->arena;
    struct listed_session opened;
    struct session_list list = participants_list_sessions(
        desk, page->station, view->from, view->of != nullptr ? view->of->id : nullptr, arena);
    if (!has_session(&list, page->opened) &&
        participants_find_session(desk, page->opened, arena, &opened)) {
        *view = (struct view){.from = instant_of_day(day_of_instant(opened.plan.starts_at), 0)};
        list = participants_list_sessions(desk, page->station, view->from, nullptr, arena);
    }
    return list;
}

/* ---- the page ---- */

static void begin_tabs(struct timetable *page, bool is_yesterday)
{
    struct html *html = &page->html;
    char day[DATE_TEXT_SIZE];
    date_write(day_of_instant(html->now) - 1, day);
    html_write(html,
               "<div class=\"views\"><nav class=\"tabs\" aria-label=\"%s\">"
               "<a href=\"" COUNTER_ROOT "/sessions?from=%s&amp;station=%s\"%a>%s</a>",
               html_say(html, MSG_SESSIONS_STATE), day, page->station,
               html_attribute(html, "aria-current", is_yesterday ? "true" : nullptr),
               html_say(html, MSG_PAST_SESSIONS_YESTERDAY));
}

static void put_bar(struct timetable *page, const struct view *view, size_t untold)
{
    struct html *html = &page->html;
    const char *query = page->turn->query;
    char from[DATE_TEXT_SIZE];
    date_write(day_of_instant(view->from), from);
    html_outcome(html, "bad", view->problem);
    bool is_yesterday =
        !view->is_untold && day_of_instant(view->from) == day_of_instant(html->now) - 1;
    bool is_today = !view->is_untold && day_of_instant(view->from) == day_of_instant(html->now);
    begin_tabs(page, is_yesterday);
    html_write(html,
               "<a href=\"" COUNTER_ROOT "/sessions%s\"%a>%s</a>"
               "<a id=\"untold\" data-live href=\"" COUNTER_ROOT "%s\"%a>%s%s</a></nav>",
               ENCODED(query), html_attribute(html, "aria-current", is_today ? "true" : nullptr),
               html_say(html, MSG_SESSIONS_COMING),
               ENCODED(counter_add_query(
                   html->arena, arena_printf(html->arena, "/sessions%s", query), "untold=1")),
               html_attribute(html, "aria-current", view->is_untold ? "true" : nullptr),
               html_say(html, MSG_SESSIONS_UNTOLD_TAB),
               html_some(html, "<span class=\"tag yellow\">%s</span>",
                         untold > 0 ? text_number(html->arena, (int64_t)untold) : nullptr));
    html_write(html,
               "<form class=\"filters\" action=\"" COUNTER_ROOT "/sessions\"><label>%s "
               "<input name=\"from\" value=\"%s\"%a></label>"
               "<select name=\"of\" aria-label=\"%s\">",
               html_say(html, MSG_SESSIONS_FROM), from, html_moment(html, MOMENT_DAY),
               html_say(html, MSG_SESSIONS_ACTIVITY));
    html_option(html, "", html_say(html, MSG_SESSIONS_ALL_ACTIVITIES), view->of == nullptr);
    const struct series *series = nullptr;
    for (size_t i = 0; (series = timetable_programme_at(page->catalogue, i)) != nullptr; i++) {
        if (!series->is_room && catalogue_is_for(series->station, page->station) &&
            participants_may_read(&page->turn->member, series)) {
            const char *name = text_in(series->name, html->lang);
            instant next =
                namesakes_find_start(page->catalogue, page->station, series->id, html->now);
            html_option(html, series->id,
                        next == 0
                            ? name
                            : arena_printf(html->arena, "%s · %s", name,
                                           text_moment(html->arena, html->lang, next, html->now)),
                        series == view->of);
        }
    }
    html_write(html, "</select>");
    if (query[0] != '\0') {
        html_hidden(html, "station", page->station);
    }
    html_submit(html, html_say(html, MSG_SESSIONS_FILTER), "little");
    html_write(html, "</div>\n");
}

static void put_table(struct timetable *page, const struct session_list *list, enum msg none,
                      size_t unlisted)
{
    static const enum msg columns[] = {MSG_SESSIONS_DAY, MSG_SESSIONS_TIME, MSG_SESSIONS_ACTIVITY,
                                       MSG_SESSIONS_WHERE, MSG_SESSIONS_BOOKED};
    struct html *html = &page->html;
    /* The table refreshes itself only while no form is open, because a refresh would replace what
     * is being filled in. */
    html_write(html, "<div id=\"rows\"%a>", html_flag(page->opened[0] == '\0', "data-live"));
    if (unlisted > 0) {
        struct markup content = html_format(
            html, "<span>%s <a href=\"" COUNTER_ROOT "/tell\">%s</a></span>",
            html_say(html, MSG_TIMETABLE_UNTOLD_GONE, unlisted), html_say(html, MSG_STAFF_TELL));
        html_notice_box(html, (struct web_notice){.classes = "warn", .content = content});
    }
    if (list->n == 0) {
        html_write(html, "%s</div>",
                   html_some(html, "<p class=\"empty\">%s</p>",
                             unlisted == 0 ? html_say(html, none) : nullptr));
        return;
    }
    /* These two column headings are only for screen readers. Most events have no status, and the
     * tags of the others explain themselves. */
    struct markup actions =
        html_format(html,
                    "<th scope=\"col\"><span class=\"unseen\">%s</span></th>"
                    "<th scope=\"col\"><span class=\"unseen\">%s</span></th>",
                    html_say(html, MSG_SESSIONS_STATE), html_say(html, MSG_SESSIONS_ACTIONS));
    html_table_begin(html,
                     (struct web_table){"stacks", html_say(html, MSG_PARTICIPANTS_TITLE), columns,
                                        .n = sizeof columns / sizeof columns[0], .cells = actions});
    for (size_t i = 0; i < list->n; i++) {
        put_row(page, &list->all[i],
                i == 0 || day_of_instant(list->all[i].plan.starts_at) !=
                              day_of_instant(list->all[i - 1].plan.starts_at));
    }
    html_table_end(html);
    html_write(html, "</div>");
}

static void put_later(struct timetable *page, const struct view *view, day_number next)
{
    struct html *html = &page->html;
    char from[DATE_TEXT_SIZE];
    date_write(next, from);
    const char *link = counter_add_query(
        html->arena, arena_printf(html->arena, "/sessions%s", page->turn->query),
        arena_printf(html->arena, "from=%s&of=%s", from, view->of != nullptr ? view->of->id : ""));
    html_write(html, "<footer>%s</footer>",
               residents_markup_link(html, "btn little", link, html_say(html, MSG_SESSIONS_LATER)));
}

/* Names the confidential events that this member may not read. Anybody can see that they take
 * place, so their absence from the table needs an explanation. */
static void put_withheld(struct timetable *page)
{
    struct html *html = &page->html;
    const struct series *series = nullptr;
    const char *names[2] = {nullptr, nullptr};
    for (size_t i = 0; (series = timetable_programme_at(page->catalogue, i)) != nullptr; i++) {
        if (series->is_confidential && catalogue_is_for(series->station, page->station) &&
            !participants_may_read(&page->turn->member, series)) {
            names[1] = text_in(series->name, html->lang);
            names[0] =
                names[0] != nullptr ? text_join(html->arena, html->lang, names, 2) : names[1];
        }
    }
    if (names[0] != nullptr) {
        html_write(html, "<p class=\"small\">%s</p>\n",
                   html_say(html, MSG_SESSIONS_WITHHELD, names[0]));
    }
}

static void put_list(struct timetable *page, const struct desk *desk)
{
    struct html *html = &page->html;
    struct view view = read_view(page, desk->now);
    struct session_list untold = list_untold(page, desk);
    view.is_untold =
        view.is_untold && (page->opened[0] == '\0' || has_session(&untold, page->opened));
    struct session_list list = view.is_untold ? untold : list_coming(page, desk, &view);
    if (!has_session(&list, page->opened)) {
        page->opened = "";
        page_outcome(html, page->turn->session, nullptr);
    }
    html_card_begin(html, (struct web_card){.classes = "sessions"});
    size_t unlisted = count_untold_without_session(page);
    put_bar(page, &view, untold.n + unlisted);
    put_table(page, &list, view.is_untold ? MSG_STAFF_ALL_TOLD : MSG_SESSIONS_NONE, unlisted);
    if (!view.is_untold) {
        put_later(page, &view, list.next);
    }
    html_card_end(html);
    put_withheld(page);
}

enum counter_next timetable_answer(struct turn *turn, enum timetable_sheet sheet,
                                   const char *session, const struct move_form *sent)
{
    const struct desk *desk = residents_make_desk(turn);
    const char *title = text_get(turn->lang, MSG_PARTICIPANTS_TITLE);
    struct timetable page = {.turn = turn,
                             .station = turn_station(turn),
                             .catalogue = store_catalogue(turn->store),
                             .sheet = sheet,
                             .opened = session,
                             .sent = sent};
    turn->query = turn_query_station(turn, page.station);
    frame_begin(turn, &page.html, title, "timetable");
    html_begin_head(&page.html, title);
    residents_put_button(&page.html, "end", arena_printf(turn->arena, "/poster%s", turn->query),
                         text_get(turn->lang, MSG_ANNOUNCE_PRINT_LIST));
    residents_put_button(&page.html, "", arena_printf(turn->arena, "/new/book%s", turn->query),
                         text_get(turn->lang, MSG_INTAKE_TAB_BOOKING));
    html_write(&page.html, "%s</div>\n", page.html.related);
    if (page.station[0] != '\0') {
        page.changed_n = guest_changed(turn->store, page.station, desk->now, &page.changed);
        put_list(&page, desk);
        free(page.changed);
    }
    return frame_end(turn, &page.html);
}

enum counter_next timetable_refuse(struct turn *turn, enum timetable_sheet sheet,
                                   const struct listed_session *session, enum msg why)
{
    if (session->plan.series->station[0] != '\0') {
        (void)str_copy(turn->station, sizeof turn->station, session->plan.series->station);
    }
    return timetable_answer(turn, sheet, session->id,
                            &(struct move_form){.error = text_get(turn->lang, why)});
}

enum counter_next timetable_show(struct turn *turn)
{
    struct listed_session session;
    size_t len = strcspn(turn->rest, "/");
    const char *word = arena_strndup(turn->arena, turn->rest, len);
    const char *id = turn->rest + len + (turn->rest[len] == '/');
    if (str_equal(word, "notice") &&
        participants_find_session(residents_make_desk(turn), id, turn->arena, &session)) {
        return timetable_show_notice(turn, &session);
    }
    for (int sheet = SHEET_MOVE; sheet < SHEETS; sheet++) {
        if (str_equal(word, sheet_words[sheet])) {
            return timetable_answer(turn, (enum timetable_sheet)sheet, id, nullptr);
        }
    }
    return timetable_answer(turn, SHEET_NONE, "", nullptr);
}
